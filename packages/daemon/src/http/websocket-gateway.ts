import type { IncomingMessage } from 'node:http';
import type { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import type { RequestCounter } from '@kontiki/grpc';
import { type Server, WebSocket, WebSocketServer } from 'ws';
import type { BodyAdmission } from './body-admission.js';
import { LINE_END, type LineBody } from './line-chunks.js';
import { LineFrames } from './line-frames.js';
import type { HttpRequest, HttpResponse, StreamedHttpResponse } from './response.js';
import { SlicedWebSocket } from './sliced-websocket.js';
import { WebSocketMessages } from './websocket-messages.js';

/** Handles a WebSocket connection as a request with an open-ended body. */
export type HandleRequest = (
  request: Pick<HttpRequest, 'method' | 'headers' | 'body' | 'releaseBody' | 'more' | 'signal'> & {
    readonly url: string;
  },
) => Promise<HttpResponse | StreamedHttpResponse>;

/** `ws` keeps its limit in 32 bits. */
const MAX_PAYLOAD_BYTES = 2 ** 31 - 1;

/**
 * WebSocket endpoint compatible with etcd's gateway. Client messages form the lines of a POST body; each line of the
 * response is sent as one message.
 * Browsers cannot set headers on WebSockets, so the token is passed as a subprotocol:
 * `new WebSocket(url, ['Bearer', token])`.
 */
export class WebSocketGateway {
  readonly #maxMessageBytes: number;
  readonly #admission: BodyAdmission;
  /** Created for the first connection: most members never have one. */
  #server: Server<typeof SlicedWebSocket> | undefined;

  /** @param maxMessageBytes  a longer message closes the connection */
  constructor(maxMessageBytes: number, admission: BodyAdmission) {
    this.#admission = admission;
    this.#maxMessageBytes = Math.min(maxMessageBytes, MAX_PAYLOAD_BYTES);
  }

  /** @param head  the bytes that followed the upgrade request */
  open(request: IncomingMessage, socket: Duplex, head: Buffer, handle: HandleRequest, counter?: RequestCounter): void {
    this.#server ??= new WebSocketServer({
      WebSocket: SlicedWebSocket,
      noServer: true,
      clientTracking: false,
      maxPayload: this.#maxMessageBytes,
      handleProtocols: (names) => names.has('Bearer') && 'Bearer',
    });
    this.#server.handleUpgrade(request, socket, head, (client) => {
      // An error is always followed by `close`.
      client.on('error', () => {});
      if (counter !== undefined) client.on('message', () => counter.requests++);
      const messages = new WebSocketMessages(client, request.socket, this.#admission, this.#maxMessageBytes);
      serve(client, messages, request, handle).catch(() => {
        // A closing handshake ends the connection by itself.
        if (client.readyState === WebSocket.OPEN) client.terminate();
      });
    });
  }
}

async function serve(
  client: SlicedWebSocket,
  more: WebSocketMessages,
  { url = '', headers, socket }: IncomingMessage,
  handle: HandleRequest,
): Promise<void> {
  const disconnected = new AbortController();
  client.once('close', () => disconnected.abort());
  const releaseBody = (): void => more.releaseTaken();
  const request = { method: 'POST', url, headers: { ...bearerTokenOf(headers), ...headers }, more, releaseBody };
  // In a callback, so that this function does not keep the first message while it waits.
  const response = await more
    .next()
    .then(({ value }) => value && handle({ ...request, body: value, signal: disconnected.signal }));
  releaseBody();
  if (response === undefined) return;
  const { body } = response;
  if (typeof body === 'string' || body instanceof Uint8Array) await client.write(socket, framesOf(body), false);
  else await sendLines(client, socket, body);
  client.close(1000);
}

function framesOf(body: string | Uint8Array): Uint8Array {
  const bytes = typeof body === 'string' ? Buffer.from(body) : body;
  return LineFrames.ofMessage(bytes.at(-1) === LINE_END ? bytes.subarray(0, -1) : bytes);
}

async function sendLines(
  client: SlicedWebSocket,
  socket: Socket,
  body: AsyncIterable<Uint8Array> | LineBody,
): Promise<void> {
  const frames = new LineFrames('lineBytes' in body ? body : {});
  const items = body[Symbol.asyncIterator]();
  const nextBytes = async (): Promise<Uint8Array | undefined> => {
    const { done, value } = await items.next();
    return done === true ? undefined : frames.encode(value);
  };
  // A loop of `for await` would keep the last item while it waits for the next.
  const sendNext = async (): Promise<boolean> => {
    const bytes = await nextBytes();
    if (bytes !== undefined) await client.write(socket, bytes, frames.isInFrame);
    return bytes !== undefined;
  };
  try {
    while (await sendNext());
  } finally {
    await items.return?.();
  }
  await client.write(socket, frames.end(), false);
}

function bearerTokenOf(headers: IncomingMessage['headers']): { readonly authorization?: string } {
  const [, token] = /^Bearer, *([^ ,]+)$/.exec(headers['sec-websocket-protocol'] ?? '') ?? [];
  return token === undefined ? {} : { authorization: `Bearer ${token}` };
}
