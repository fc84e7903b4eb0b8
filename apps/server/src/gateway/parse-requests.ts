import { jsonValues } from '@kontiki/proto/internal';
import { fromJson } from '@kontiki/proto/json';

/**
 * Encodes the JSON messages of a request body.
 *
 * @param type  full name of the message type
 * @throws Error if the first message is invalid. A later invalid one ends the iteration: those before it may be in use
 */
export function parseRequests(type: string, body: Uint8Array): IterableIterator<Uint8Array> {
  const values = jsonValues(body);
  const encode = (): Uint8Array | undefined => {
    const { done, value } = values.next();
    return done === true ? undefined : fromJson(type, value);
  };
  return messagesFrom(encode(), encode);
}

/** Not a closure: V8 creates a prototype and a hidden class for each generator function. */
function* messagesFrom(first: Uint8Array | undefined, next: () => Uint8Array | undefined): Generator<Uint8Array> {
  for (let message = first; message !== undefined; message = undefinedOnError(next)) yield message;
}

function undefinedOnError<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}

/** Encodes the messages of the next WebSocket message; `undefined` if there is none or it is invalid. */
export async function readNextRequests(
  type: string,
  more: AsyncIterator<Uint8Array, undefined>,
): Promise<Iterator<Uint8Array> | undefined> {
  const { done, value } = await more.next();
  return done === true ? undefined : undefinedOnError(() => parseRequests(type, value));
}
