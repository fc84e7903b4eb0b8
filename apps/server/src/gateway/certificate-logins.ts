import { type HttpHandler, type HttpRequest, type Routes, textResponse } from '@kontiki/daemon/http';

const REJECTION = textResponse(
  400,
  'CommonName of client sending a request against gateway will be ignored and not used as expected',
);

/**
 * For routes that take a login, which over HTTP is always a token (CVE-2018-16886). While authentication is enabled they
 * reject a caller whose certificate would be a login over gRPC, as etcd's gateway does.
 */
export function withoutCertificateLogins(routes: Routes, isAuthEnabled: () => boolean): Routes {
  const guarded = (handler: HttpHandler): HttpHandler => {
    const rejectionOf: HttpHandler['rejectionOf'] = (request) =>
      request.identity !== undefined && isAuthEnabled() ? REJECTION : handler.rejectionOf?.(request);
    return Object.assign((request: HttpRequest) => handler(request), handler, { rejectionOf });
  };
  return new Map([...routes].map(([path, handler]) => [path, guarded(handler)]));
}
