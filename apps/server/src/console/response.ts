import type { HttpResponse } from '@kontiki/daemon/http';

/** A response for the page itself. @param body  JSON */
export function jsonResponse(status: number, body: string): HttpResponse {
  return { status, headers: { 'Content-Type': 'application/json', 'Cache-Control': 'no-store' }, body };
}
