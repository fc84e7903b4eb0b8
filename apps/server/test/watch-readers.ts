import { connect, type Socket } from 'node:net';
import { rpc } from '@kontiki/proto';
import { toJson } from '@kontiki/proto/json';
import type { Client } from '@kontiki-tools/harness';
import { onTestFinished } from 'vitest';
import { WebSocket } from 'ws';

interface JsonMessage {
  readonly error?: { readonly code: number; readonly message: string };
  readonly result?: {
    readonly header: { readonly revision: string };
    readonly created?: boolean;
    readonly fragment?: boolean;
    readonly events?: readonly { readonly kv: { readonly mod_revision: string } }[];
  };
}

/**
 * Opens a watch until the test ends.
 * @returns a growing list with a line for each gRPC message, HTTP chunk or WebSocket message, such as `5-7 (3) at 9`:
 *   the revisions and the number of its events, and the revision of its header
 */
export type WatchReader = (request: Partial<rpc.WatchCreateRequest>, token?: string) => readonly string[];

export function grpcReader(client: Client): WatchReader {
  return (request, token) => {
    const shapes: string[] = [];
    const stream = client.raw.duplex(
      rpc.WatchDefinition.methods.watch.path,
      (message) => shapes.push(shapeOf({ result: toJson('etcdserverpb.WatchResponse', message) as never })),
      token === undefined ? {} : { metadata: { token } },
    );
    void stream.ended.then(({ code, details }) => shapes.push(shapeOf({ error: { code, message: details } })));
    onTestFinished(() => stream.cancel());
    stream.send(encode(request));
    return shapes;
  };
}

export function connectTo(endpoint: string): Socket {
  const { hostname, port } = new URL(`http://${endpoint}`);
  return connect(Number(port), hostname);
}

export function httpRequest(request: Partial<rpc.WatchCreateRequest>, token?: string): string {
  const body = jsonOf(request);
  const authorization = token === undefined ? '' : `Authorization: ${token}\r\n`;
  return `POST /v3/watch HTTP/1.1\r\nHost: 127.0.0.1\r\n${authorization}Content-Length: ${body.length}\r\n\r\n${body}`;
}

/** Parses each HTTP chunk by itself, as etcd3gw does. */
export function chunkReader(open: () => Socket): WatchReader {
  return (request, token) => {
    const shapes: string[] = [];
    const socket = open().setEncoding('latin1');
    let text = '';
    let expected: 'headers' | 'length' | number = 'headers';
    socket.on('error', (error) => shapes.push(error.message));
    socket.on('data', (data: string) => {
      for (text += data; ;) {
        const separator = expected === 'headers' ? '\r\n\r\n' : '\r\n';
        const end = typeof expected === 'number' ? expected : text.indexOf(separator);
        if (end < 0 || text.length < end + separator.length) return;
        const part = text.slice(0, end);
        text = text.slice(end + separator.length);
        // etcd sends the end of a long line as a chunk of its own.
        if (typeof expected === 'number' && part.trim() !== '') shapes.push(shapeOfText(part));
        expected = expected === 'length' ? Number.parseInt(part, 16) : 'length';
      }
    });
    onTestFinished(() => void socket.destroy());
    socket.write(httpRequest(request, token));
    return shapes;
  };
}

export function webSocketReader(endpoint: string): WatchReader {
  return (request, token) => {
    const shapes: string[] = [];
    const socket = new WebSocket(`ws://${endpoint}/v3/watch`, token === undefined ? [] : ['Bearer', token]);
    socket.on('open', () => socket.send(jsonOf(request)));
    socket.on('message', (message) => shapes.push(shapeOfText(String(message))));
    socket.on('error', (error) => shapes.push(error.message));
    onTestFinished(() => socket.terminate());
    return shapes;
  };
}

function encode(value: Partial<rpc.WatchCreateRequest>): Uint8Array {
  return rpc.WatchRequest.encode(rpc.WatchRequest.create({ requestUnion: { $case: 'createRequest', value } })).finish();
}

function jsonOf(request: Partial<rpc.WatchCreateRequest>): string {
  return JSON.stringify(toJson('etcdserverpb.WatchRequest', encode(request)));
}

function shapeOfText(text: string): string {
  try {
    return shapeOf(JSON.parse(text) as JsonMessage);
  } catch {
    return 'not one message';
  }
}

function shapeOf({ result, error }: JsonMessage): string {
  if (result === undefined) return `error ${error!.code} ${error!.message}`;
  const { header, created, fragment, events } = result;
  if (events === undefined) return `${created ? 'created' : 'no events'} at ${header.revision}`;
  const revisions = `${events[0]!.kv.mod_revision}-${events.at(-1)!.kv.mod_revision}`;
  return `${fragment ? 'fragment ' : ''}${revisions} (${events.length}) at ${header.revision}`;
}
