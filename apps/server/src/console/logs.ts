import { type HttpHandler, onlyGet, type Routes } from '@kontiki/daemon/http';
import { errors } from '@kontiki/proto';
import type { Authorizer } from '../admission/authorization.js';
import { metadataOf } from '../gateway/metadata.js';
import { toRpcError } from '../rpc/calls/errors.js';
import type { SlowRequest } from '../rpc/diagnostics/slowest-requests.js';
import { jsonResponse } from './response.js';

/** What a member remembers of calls. It contains names of keys. */
export interface CallLogs {
  readonly authorizer: Authorizer;
  /** The last lines of the audit log, oldest first; `undefined` if there is none. */
  readonly recent: (() => readonly string[]) | undefined;
  /** Searches the audit log of any member. @returns JSON */
  readonly search: (query: URLSearchParams) => Promise<string>;
  /** The slowest calls of the last minutes, slowest first. */
  readonly slowest: () => readonly SlowRequest[];
}

/** The audit log as `{"lines":[…]}`, or `{}` without one, and `{"requests":[…]}`: for users with the role root. */
export function callLogRoutes({ authorizer, recent, search, slowest }: CallLogs): Routes {
  return new Map([
    [
      '/console/audit.json',
      onlyForRoot(authorizer, () => (recent === undefined ? '{}' : `{"lines":[${recent().join(',')}]}`)),
    ],
    ['/console/audit-search.json', onlyForRoot(authorizer, search)],
    ['/console/slow.json', onlyForRoot(authorizer, () => JSON.stringify({ requests: slowest() }))],
  ]);
}

function onlyForRoot(authorizer: Authorizer, body: (query: URLSearchParams) => string | Promise<string>): HttpHandler {
  return onlyGet(async ({ headers, query }) => {
    try {
      const metadata = metadataOf(headers);
      // As in the gateway, certificates do not authenticate users.
      const authorization = authorizer.create({ metadata: (key) => metadata.get(key), identity: undefined });
      await authorization.admit('root', undefined as never);
    } catch (error) {
      const { code, message } = toRpcError(error);
      return jsonResponse(errors.httpStatus(code), JSON.stringify({ code, message }));
    }
    return jsonResponse(200, await body(query));
  });
}
