/** Records what a client of the JSON gateway sees of one call. */

import { messagesOf } from '@kontiki/proto/internal';
import { httpPathOf, toJson } from '@kontiki/proto/json';
import type { JsonClient, JsonResponse, Target } from '../../json-clients.js';
import type { Call, Exchange } from './calls.js';
import type { Transcript } from './differences.js';

export interface JsonTransport {
  readonly client: JsonClient;
  /** Whether a message must be one piece. HTTP/2 limits the size of a frame. */
  readonly keepsMessagesWhole: boolean;
}

/** Their values differ between any two responses. */
const VARYING_HEADERS: ReadonlySet<string> = new Set(['date', 'content-length']);

export async function recordJson(
  { client, keepsMessagesWhole }: JsonTransport,
  target: Target,
  { method: { path } }: Call,
  exchange: Exchange,
  headers: Readonly<Record<string, string>> = {},
): Promise<Transcript> {
  const request = {
    path: httpPathOf(path)!,
    messages: exchange.requests.map((request) => JSON.stringify(toJson(messagesOf(path).request, request))),
    headers: { ...headers, ...(exchange.token !== undefined && { authorization: exchange.token }) },
  };
  const response = await client(target, request);
  const pieces = await readPieces(response, exchange).finally(() => response.close());
  const body = pieces.join('');
  const isSplit = pieces.some((piece, i) => !piece.endsWith('\n') && (pieces[i + 1] ?? '\n') !== '\n');
  return {
    'sends a token': String('authorization' in request.headers),
    status: String(response.status),
    ...aspectsOf('header', response.headers),
    ...aspectsOf('trailer', response.trailers),
    messages: countRuns(body.split('\n').filter(Boolean).map(shapeOf)),
    'ends with a line end': String(body.endsWith('\n')),
    'a piece holds several messages': String(pieces.some((piece) => /\n./.test(piece))),
    ...(keepsMessagesWhole && {
      'a message has several pieces': String(isSplit),
      'a line end is a piece of its own': String(pieces.includes('\n')),
    }),
  };
}

async function readPieces(response: JsonResponse, { responses, afterFirstResponse }: Exchange): Promise<string[]> {
  const pieces: string[] = [];
  let lines = 0;
  let caused: Promise<unknown> | undefined;
  for await (const piece of response.pieces) {
    pieces.push(piece.toString('latin1'));
    lines += pieces.at(-1)!.split('\n').length - 1;
    if (lines > 0) caused ??= afterFirstResponse?.();
    if (lines === responses) break;
  }
  await caused;
  return pieces;
}

function aspectsOf(kind: string, fields: Readonly<Record<string, string>>): Transcript {
  return Object.fromEntries(
    Object.entries(fields).map(([name, value]) => [`${kind} ${name}`, VARYING_HEADERS.has(name) ? 'present' : value]),
  );
}

/** The names of the fields of a message, or the whole of an error. */
function shapeOf(line: string): string {
  const message = JSON.parse(line);
  if ('code' in message || 'error' in message) return JSON.stringify(message);
  const names = (fields: object): string => Object.keys(fields).sort().join(' ');
  if (!('result' in message)) return `{${names(message)}}`;
  // The number of chunks depends on the size of the database file.
  return 'blob' in message.result ? 'snapshot' : `result {${names(message.result)}}`;
}

function countRuns(shapes: readonly string[]): string {
  const runs: { shape: string; count: number }[] = [];
  for (const shape of shapes) {
    if (runs.at(-1)?.shape !== shape) runs.push({ shape, count: 1 });
    else if (shape !== 'snapshot') runs.at(-1)!.count++;
  }
  return runs.map(({ shape, count }) => (count === 1 ? shape : `${count} x ${shape}`)).join(', ');
}
