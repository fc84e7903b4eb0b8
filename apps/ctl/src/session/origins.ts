/* When and by whom revisions were written. etcd's API has neither. */
import { kontiki } from '@kontiki/proto';
import { type Revisions, timeOf, type WrittenTime } from '@kontiki/transfer';
import { endpointUrl } from './endpoint-url.js';
import { failedWith } from './error-kinds.js';
import { get, parseJson } from './http.js';
import type { Session } from './session.js';

export interface Origin {
  readonly time: WrittenTime | undefined;
  /** The call in the audit log. */
  readonly call: { readonly user: string | undefined; readonly from: string } | undefined;
}

export interface Origins {
  /** Does not reject: what cannot be read is unknown. */
  read(revisions: readonly number[]): Promise<ReadonlyMap<number, Origin>>;
  /** Why authors are missing so far. */
  missing: 'unsupported' | 'permission' | 'failed' | 'audit-log' | undefined;
}

/** Estimated times come from the first endpoint that has a console. */
export function openOrigins(session: Session, timeoutMs: number): Origins {
  const { endpoints, tls } = session.settings;
  const readTimes = async (endpoint: string): Promise<Revisions> => {
    const url = endpointUrl(endpoint, tls !== undefined);
    const { body } = await get(url, '/console/revisions.json', tls?.(), { signal: AbortSignal.timeout(timeoutMs) });
    const known = parseJson(body) as Revisions | undefined;
    if (!Array.isArray(known?.times)) throw new Error('no console');
    return known;
  };
  const known = Promise.any(endpoints.map(readTimes)).catch((): Revisions => ({ oldest: 0, newest: 0, times: [] }));
  const readAuthors = async (revisions: readonly number[]): Promise<readonly kontiki.Author[]> => {
    if (origins.missing !== undefined && origins.missing !== 'audit-log') return [];
    try {
      const request = { revisions: revisions.map(BigInt) };
      const { authors, lacksLog } = await session.call(kontiki.ClientsDefinition.methods.authors, request, {
        timeoutMs,
      });
      if (lacksLog && authors.length < revisions.length) origins.missing = 'audit-log';
      return authors;
    } catch (error) {
      const isUnsupported = failedWith(error, 'unimplemented');
      origins.missing = isUnsupported ? 'unsupported' : failedWith(error, 'PermissionDenied') ? 'permission' : 'failed';
      return [];
    }
  };
  const origins: Origins = {
    missing: undefined,
    async read(revisions) {
      const [authors, times] = await Promise.all([readAuthors(revisions), known]);
      const calls = new Map(
        authors.map(({ revision, user, address }) => [revision, { user: user || undefined, from: address }]),
      );
      const audited = new Map(authors.map(({ revision, timeMs }) => [revision, timeMs]));
      return new Map(revisions.map((each) => [each, { time: timeOf(times, each, audited), call: calls.get(each) }]));
    },
  };
  return origins;
}
