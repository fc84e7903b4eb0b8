import type { Logger } from '@kontiki/std';
import { type HttpRequest, type HttpResponse, type StreamedHttpResponse, textResponse } from './response.js';
import type { Route } from './router.js';

export interface MatchedRoute extends Route {
  /** CORS headers, which every response gets. */
  readonly headers: Readonly<Record<string, string>>;
}

type Request = Omit<HttpRequest, 'path' | 'query'>;

/** Never rejects. Nothing here awaits the handler, because a waiting function would keep the body in memory. */
export function callHandler(
  route: MatchedRoute,
  request: Request,
  logger: Logger,
): Promise<HttpResponse | StreamedHttpResponse> {
  const { path, headers } = route;
  return responseOf(route, request).then(
    (response) => ({ ...response, headers: { ...headers, ...response.headers } }),
    (error: unknown) => {
      logger.error('failed to answer an HTTP request', { path, error });
      return textResponse(500, 'Internal Server Error', headers);
    },
  );
}

async function responseOf(
  { handler, path, query }: Route,
  request: Request,
): Promise<HttpResponse | StreamedHttpResponse> {
  const routed = { ...request, path, query };
  return handler.rejectionOf?.(routed) ?? handler(routed);
}
