import { createHash, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { GrpcServer, type Method, StatusCode, type StreamCall } from '@kontiki/grpc';
import { rpc } from '@kontiki/proto';
import { systemClock } from '@kontiki/std/node';
import { runEtcdctl } from '../etcdctl.js';

/** From 32 KiB to 1 MiB, the size makes no difference. */
const CHUNK_BYTES = 256 * 1024;

/**
 * Has etcdctl save a snapshot from a server without a database, which sends one prepared chunk again and again, and computes the SHA-256 that ends
 * every snapshot. A real server has to do more.
 */
export async function saveBareSnapshot(sizeBytes: number, file: string): Promise<void> {
  const snapshot: Method = { kind: 'stream', open: (call) => send(call, sizeBytes) };
  const server = new GrpcServer({
    clock: systemClock,
    methods: new Map([[rpc.MaintenanceDefinition.methods.snapshot.path, snapshot]]),
    unknownPath: (details) => ({ code: StatusCode.Unimplemented, details }),
  });
  const listener = createServer((socket) => server.accept(socket)).listen(0, '127.0.0.1');
  try {
    await once(listener, 'listening');
    await runEtcdctl(`127.0.0.1:${(listener.address() as AddressInfo).port}`, ['snapshot', 'save', file]);
  } finally {
    listener.close();
  }
}

async function send(call: StreamCall, sizeBytes: number): Promise<void> {
  const encode = (blob: Uint8Array): Uint8Array =>
    rpc.SnapshotResponse.encode(rpc.SnapshotResponse.create({ blob })).finish();
  const chunk = randomBytes(CHUNK_BYTES);
  const message = encode(chunk);
  const hash = createHash('sha256');
  for (let sent = 0; sent < sizeBytes && !call.cancelled; sent += CHUNK_BYTES) {
    hash.update(chunk);
    if (!call.write(message)) await call.drained();
  }
  call.write(encode(hash.digest()));
  call.end();
}
