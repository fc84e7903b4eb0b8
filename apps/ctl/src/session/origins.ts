/* When and by whom revisions were written. etcd's API has neither, so they come from the endpoints of the console. */
import { rpc } from '@kontiki/proto';
import {
  type AuditLine,
  type ConsoleFiles,
  type Revisions,
  readAuthors,
  timeOf,
  type WrittenTime,
} from '@kontiki/transfer';
import { endpointUrl } from './endpoint-url.js';
import { get } from './http.js';
import type { Session } from './session.js';

export interface Origin {
  readonly time: WrittenTime | undefined;
  /** The call in the audit log. */
  readonly call: AuditLine | undefined;
}

export interface Origins {
  /** Does not reject: what cannot be read is unknown. */
  read(revisions: readonly number[]): Promise<ReadonlyMap<number, Origin>>;
  /** What could not be read so far. */
  readonly missing: 'console' | 'permission' | 'audit-log' | undefined;
}

/** Uses the first endpoint that has a console. Does not reject. */
export async function openOrigins(session: Session, timeoutMs: number): Promise<Origins> {
  const { endpoints, tls, credentials } = session.settings;
  const filesOf = (endpoint: string, token?: string): ConsoleFiles => ({
    async file<Content>(name: string): Promise<Content> {
      const url = endpointUrl(endpoint, tls !== undefined);
      const { body, failure } = await get(
        url,
        `/console/${name}`,
        tls?.(),
        { signal: AbortSignal.timeout(timeoutMs) },
        token,
      );
      if (failure !== undefined) throw new Error(failure.message);
      return JSON.parse(body!) as Content;
    },
  });
  const found = await Promise.any(
    endpoints.map(async (endpoint) => ({ endpoint, known: await filesOf(endpoint).file<Revisions>('revisions.json') })),
  ).catch(() => undefined);
  if (!Array.isArray(found?.known?.times)) return { read: async () => new Map(), missing: 'console' };

  const logIn = async (): Promise<string | undefined> => {
    if (credentials === undefined || 'token' in credentials) return credentials?.token;
    const request = { name: credentials.username, password: credentials.password };
    return (await session.call(rpc.AuthDefinition.methods.authenticate, request, { timeoutMs })).token;
  };
  // Without authentication the login fails, and none is needed.
  const files = filesOf(found.endpoint, await logIn().catch(() => undefined));
  const origins = {
    missing: undefined as Origins['missing'],
    async read(revisions: readonly number[]): Promise<ReadonlyMap<number, Origin>> {
      const authors =
        origins.missing === 'permission'
          ? undefined
          : await readAuthors(files, revisions, new AbortController().signal).catch(() => undefined);
      const calls = new Map(authors?.lines.map((line) => [line.revision!, line]));
      if (authors === undefined) origins.missing = 'permission';
      else if (authors.lacksLog && calls.size < revisions.length) origins.missing = 'audit-log';
      const audited = new Map([...calls].map(([revision, { time }]) => [revision, Date.parse(time)]));
      return new Map(
        revisions.map((each) => [each, { time: timeOf(found.known, each, audited), call: calls.get(each) }]),
      );
    },
  };
  return origins;
}
