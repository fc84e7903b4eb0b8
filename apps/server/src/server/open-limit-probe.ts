import type { Member } from '@kontiki/cluster';
import { objectIn } from '../peers/response-body.js';
import { openClientPortProbe } from './open-service-probe.js';
import type { ServerTls } from './server-tls.js';
import type { StartContext } from './start-context.js';

const REQUEST = {
  method: 'GET',
  path: '/limits',
  headers: {},
  timeoutMs: 1000,
  maxBytes: 65_536,
  repeatable: true,
} as const;

/** Reads `--max-learners` of a member of 0.7.0 or older, which tells it only at its client addresses. */
export function openLimitProbe(context: StartContext, tls: ServerTls): (member: Member) => Promise<number | undefined> {
  const http = openClientPortProbe(context, tls);
  return async ({ clientUrls }) => {
    // A URL that members share, such as localhost, says nothing about one of them.
    const urls = clientUrls.filter((url) => !context.options.advertise.clientUrls.includes(url));
    const { value } = (objectIn(await http.call(urls, REQUEST))['max-learners'] ?? {}) as { readonly value?: unknown };
    return typeof value === 'number' ? value : undefined;
  };
}
