/* Decodes the bodies of other members' responses. */
import type { PeerHttpResponse } from './peer-http-client.js';
import { PeerRequestError } from './peer-request-error.js';
import { parseJson } from './remote-json.js';

export function objectIn(response: PeerHttpResponse): Readonly<Record<string, unknown>> {
  const value = jsonIn(response);
  if (typeof value !== 'object' || value === null) throw malformed(response, 'not a JSON object');
  return value as Readonly<Record<string, unknown>>;
}

export function jsonIn(response: PeerHttpResponse): unknown {
  try {
    return parseJson(new TextDecoder().decode(response.body));
  } catch (error) {
    throw malformed(response, 'not JSON', error);
  }
}

export function decoded<T>(response: PeerHttpResponse, type: { decode(bytes: Uint8Array): T }): T {
  try {
    return type.decode(response.body);
  } catch (error) {
    throw malformed(response, 'not the expected message', error);
  }
}

/** The beginning of the body in one line. */
export function textIn({ body }: PeerHttpResponse): string {
  return new TextDecoder().decode(body.subarray(0, 1024)).replace(/\s+/g, ' ').trim();
}

export function malformed({ url }: PeerHttpResponse, reason: string, cause?: unknown): PeerRequestError {
  return new PeerRequestError('REMOTE_MALFORMED', `invalid response from ${url}: ${reason}`, { cause });
}
