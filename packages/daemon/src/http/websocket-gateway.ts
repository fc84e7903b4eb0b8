import type { IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';
import { type WebSocket, WebSocketServer } from 'ws';
import type { BodyAdmission } from './body-admission.js';
import { splitLines } from './line-chunks.js';
import { TLS_SLICE_BYTES } from './pump.js';
import type { HttpRequest, HttpResponse, StreamedHttpResponse } from './response.js';
import { WebSocketMessages } from './websocket-messages.js';

/** Handles a WebSocket connection as a request with an open-ended body. */
export type HandleRequest = (
  request: Pick<HttpRequest, 'method' | 'headers' | 'body' | 'releaseBody' | 'more' | 'signal'> & {
    readonly url: string;
  },
) => Promise<HttpResponse | StreamedHttpResponse>;

const LINE_END = 0x0a;

/**
 * WebSocket endpoint compatible with etcd's gateway. Client messages form the lines of a POST body; each line of the
 * response is sent as one message, which has a frame for each chunk of the line.
 * Browsers cannot set headers on WebSockets, so the token is passed as a subprotocol:
 * `new WebSocket(url, ['Bearer', token])`.
 */
export class WebSocketGateway {
  readonly #maxMessageBytes: number;
  readonly #admission: BodyAdmission;
  /** Created for the first connection: most members never have one. */
  #server: WebSocketServer | undefined;

  /** @param maxMessageBytes  a longer message closes the connection */
  constructor(maxMessageBytes: number, admission: BodyAdmission) {
    this.#admission = admission;
    this.#maxMessageBytes = maxMessageBytes;
  }

  /** @param head  the bytes that followed the upgrade request */
  open(request: IncomingMessage, socket: Duplex, head: Buffer, handle: HandleRequest): void {
    this.#server ??= new WebSocketServer({
      noServer: true,
      clientTracking: false,
      maxPayload: this.#maxMessageBytes,
      handleProtocols: (names) => names.has('Bearer') && 'Bearer',
    });
    this.#server.handleUpgrade(request, socket, head, (client) => {
      // An error is always followed by `close`.
      client.on('error', () => {});
      const messages = new WebSocketMessages(client, request.socket, this.#admission, this.#maxMessageBytes);
      serve(client, messages, request, handle).catch(() => client.terminate());
    });
  }
}

async function serve(
  client: WebSocket,
  more: WebSocketMessages,
  { url = '', headers, socket }: IncomingMessage,
  handle: HandleRequest,
): Promise<void> {
  const frameBytes = 'encrypted' in socket ? TLS_SLICE_BYTES : Number.POSITIVE_INFINITY;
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
  if (typeof body === 'string' || body instanceof Uint8Array) await send(client, Buffer.from(body), true, frameBytes);
  else {
    let endsLine = true;
    const chunks = body[Symbol.asyncIterator]();
    // A loop of `for await` would keep the last chunk while it waits for the next.
    const sendNext = async (): Promise<boolean> => {
      const { done, value } = await chunks.next();
      if (done === true) return false;
      endsLine = value.at(-1) === LINE_END;
      const lines = splitLines(value);
      const last = lines.pop() ?? value;
      // One write for all lines. If an earlier one fails, so does the last.
      socket.cork();
      for (const line of lines) client.send(line.subarray(0, -1), { binary: false });
      const sent = send(client, last, endsLine, frameBytes);
      socket.uncork();
      await sent;
      return true;
    };
    try {
      while (await sendNext());
    } finally {
      await chunks.return?.();
    }
    if (!endsLine) await send(client, new Uint8Array(0), true, frameBytes);
  }
  client.close(1000);
}

/** Resolves when the bytes are written to the socket. @param fin  whether they end their message */
async function send(client: WebSocket, line: Uint8Array, fin: boolean, frameBytes: number): Promise<void> {
  let text = line.at(-1) === LINE_END ? line.subarray(0, -1) : line;
  for (; text.length > frameBytes; text = text.subarray(frameBytes)) {
    await sendFrame(client, text.subarray(0, frameBytes), false);
  }
  await sendFrame(client, text, fin);
}

function sendFrame(client: WebSocket, text: Uint8Array, fin: boolean): Promise<void> {
  return new Promise((resolve, reject) => {
    client.send(text, { binary: false, fin }, (error) => (error == null ? resolve() : reject(error)));
  });
}

function bearerTokenOf(headers: IncomingMessage['headers']): { readonly authorization?: string } {
  const [, token] = /^Bearer, *([^ ,]+)$/.exec(headers['sec-websocket-protocol'] ?? '') ?? [];
  return token === undefined ? {} : { authorization: `Bearer ${token}` };
}
