import { createServer, type ServerHttp2Stream } from 'node:http2';
import type { AddressInfo } from 'node:net';
import { rpc } from '@kontiki/proto';
import { grpcFrame } from '../grpc-frame.js';

/** Sends the same valid gRPC response to every request: shows the cost of Node's HTTP/2 alone. */
const header = { clusterId: 1n, memberId: 1n, revision: 100_000, raftTerm: 2 };
const body = grpcFrame(rpc.PutResponse.encode(rpc.PutResponse.fromPartial({ header })).finish());
const server = createServer();
server.on('stream', (stream: ServerHttp2Stream) => {
  stream.resume();
  stream.on('end', () => {
    stream.respond({ ':status': 200, 'content-type': 'application/grpc' }, { waitForTrailers: true });
    stream.on('wantTrailers', () => stream.sendTrailers({ 'grpc-status': '0' }));
    stream.end(body);
  });
  stream.on('error', () => stream.close());
});
server.listen(0, '127.0.0.1', () => console.log((server.address() as AddressInfo).port));
