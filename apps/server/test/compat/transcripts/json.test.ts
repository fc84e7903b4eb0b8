/** Compares with etcd what clients of the JSON gateway see of every RPC. */
import { httpPathOf } from '@kontiki/proto/json';
import { Authority, Client, findEtcd, findKontiki, type ServerKind, ServerProcess } from '@kontiki-tools/harness';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { http1Client, http2Client, webSocketClient } from '../../json-clients.js';
import { CALLS, type Call, type Exchange, SERVER_FLAGS } from './calls.js';
import { compareTranscripts, type Transcript, type Transcripts } from './differences.js';
import { type JsonTransport, recordJson } from './json-transcript.js';

const HTTP1: JsonTransport = { client: http1Client, keepsMessagesWhole: true };
const HTTP2: JsonTransport = { client: http2Client, keepsMessagesWhole: false };
const WEB_SOCKET: JsonTransport = { client: webSocketClient, keepsMessagesWhole: true };

const JSON_CALLS = CALLS.filter(({ method }) => httpPathOf(method.path) !== undefined);
/** Request headers that change how a response is sent. They are tried on some of the calls. */
const REQUEST_HEADERS: readonly Readonly<Record<string, string>>[] = [{ expect: '100-continue' }, { te: 'trailers' }];
const WITH_HEADERS = /^(KV\/Range|Watch\/Watch) (success|large|failure)$/;
const CALL_TIMEOUT_MS = 60_000;

interface Recorder {
  readonly server: ServerProcess;
  readonly client: Client;
}

function adapt(exchange: Exchange, transport: JsonTransport, { method }: Call): Exchange {
  const { requests, responses } = exchange;
  // A WebSocket cannot end its request stream.
  if (transport === WEB_SOCKET && method.requestStream) return { responses: requests.length, ...exchange };
  if (transport !== HTTP1 || requests.length <= 1) return exchange;
  // Over HTTP/1, etcd discards the part of a body that it has not read when it first responds.
  return { ...exchange, requests: requests.slice(0, 1), ...(responses !== undefined && { responses: 1 }) };
}

function record(
  { server, client }: Recorder,
  transport: JsonTransport,
  call: Call,
  headers?: Readonly<Record<string, string>>,
): Promise<Transcript> {
  const target = { endpoint: server.endpoint, tls: server.clientTls };
  return call.run(client, (exchange) => {
    const recorded = recordJson(transport, target, call, adapt(exchange, transport, call), headers);
    return new Promise((resolve, reject) => {
      const fail = (cause: unknown): void => reject(new Error(`${call.name} on ${server.kind}`, { cause }));
      const timer = setTimeout(fail, CALL_TIMEOUT_MS, 'timed out');
      void recorded.then(resolve, fail).finally(() => clearTimeout(timer));
    });
  });
}

async function recordHttp(recorder: Recorder, transport: JsonTransport): Promise<Transcripts> {
  const transcripts: Record<string, Transcript> = {};
  for (const call of JSON_CALLS) {
    const transcript = (transcripts[call.name] = await record(recorder, transport, call));
    if (recorder.server.kind === 'etcd') expect(transcript['status'] !== '200', `${call.name} fails`).toBe(call.fails);
    for (const headers of WITH_HEADERS.test(call.name) ? REQUEST_HEADERS : []) {
      transcripts[`${call.name} with ${Object.keys(headers)}`] = await record(recorder, transport, call, headers);
    }
  }
  return transcripts;
}

/**
 * etcd 3.7 answers over a WebSocket only if the method has a request stream. The other methods must send the messages
 * that etcd sends over HTTP/1, in the way in which etcd sends those of a watch.
 */
async function recordWebSocket(recorder: Recorder, http1?: Transcripts): Promise<Transcripts> {
  const transcripts: Record<string, Transcript> = {};
  const watch = JSON_CALLS.find(({ name }) => name === 'Watch/Watch refused')!;
  const withoutToken = await record(recorder, WEB_SOCKET, watch);
  const withToken = await record(recorder, WEB_SOCKET, watch, { authorization: 'invalid' });
  for (const call of JSON_CALLS) {
    if (http1 === undefined || call.method.requestStream) {
      transcripts[call.name] = await record(recorder, WEB_SOCKET, call);
    } else {
      const { messages = '', 'sends a token': sendsToken } = http1[call.name]!;
      transcripts[call.name] = { ...(sendsToken === 'true' ? withToken : withoutToken), messages };
    }
  }
  return transcripts;
}

describe.skipIf(findEtcd() === undefined || findKontiki() === undefined).each(['plaintext', 'TLS'])(
  'the JSON gateway with %s',
  (security) => {
    const recorders: Recorder[] = [];
    let etcd: Recorder;
    let kontiki: Recorder;
    let etcdHttp1: Promise<Transcripts> | undefined;

    beforeAll(async () => {
      const authority = await Authority.create('transcripts');
      const tls = { ...(await authority.issue({ addresses: ['127.0.0.1'] })), ca: authority.certificate };
      const start = async (kind: ServerKind): Promise<Recorder> => {
        const flags = [...SERVER_FLAGS, '--unsafe-no-fsync'];
        const server = await ServerProcess.start({ kind, flags, ...(security === 'TLS' && { tls }) });
        recorders.push({ server, client: new Client(server.endpoint, server.clientTls) });
        return recorders.at(-1)!;
      };
      [etcd, kontiki] = await Promise.all([start('etcd'), start('kontiki')]);
    });

    afterAll(async () => {
      for (const { client } of recorders) client.close();
      await Promise.all(recorders.map(({ server }) => server.dispose()));
    });

    it('has the transcripts of etcd on HTTP/1', async () => {
      const both = await Promise.all([(etcdHttp1 ??= recordHttp(etcd, HTTP1)), recordHttp(kontiki, HTTP1)]);
      expect(compareTranscripts(security === 'TLS' ? 'http/1 with TLS' : 'http/1', ...both)).toEqual([]);
    });

    // etcd is the reference over a WebSocket, where it reads all requests.
    it.each(['Watch/Watch burst of watchers', 'Lease/LeaseKeepAlive burst'])(
      'answers all requests of a body on HTTP/1: %s',
      async (name) => {
        const call = JSON_CALLS.find((each) => each.name === name)!;
        const wanted = await record(etcd, WEB_SOCKET, call);
        const target = { endpoint: kontiki.server.endpoint, tls: kontiki.server.clientTls };
        const got = await call.run(kontiki.client, (exchange) => recordJson(HTTP1, target, call, exchange));
        expect(got['messages']).toBe(wanted['messages']);
      },
    );

    it('has the transcripts of etcd on WebSockets', async () => {
      const http1 = await (etcdHttp1 ??= recordHttp(etcd, HTTP1));
      const both = await Promise.all([recordWebSocket(etcd, http1), recordWebSocket(kontiki)]);
      expect(compareTranscripts('websocket', ...both)).toEqual([]);
    });

    // Both servers reserve plaintext HTTP/2 for gRPC.
    if (security === 'TLS') {
      it('has the transcripts of etcd on HTTP/2', async () => {
        const both = await Promise.all([recordHttp(etcd, HTTP2), recordHttp(kontiki, HTTP2)]);
        expect(compareTranscripts('http/2', ...both)).toEqual([]);
      });
    }
  },
);
