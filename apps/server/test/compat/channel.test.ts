import { GrpcChannel } from '@kontiki/grpc/client';
import { rpc } from '@kontiki/proto';
import { systemClock } from '@kontiki/std/node';
import { findEtcd, type ServerKind, ServerProcess } from '@kontiki-tools/harness';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';

/** Our gRPC client against the server of etcd, whose HTTP/2 is Go's, and against ours. */
describe.each<ServerKind>(['kontiki', 'etcd'])('the channel of @kontiki/grpc calls %s', (kind) => {
  const present = kind === 'kontiki' || findEtcd() !== undefined;
  let server: ServerProcess;
  let channel: GrpcChannel;

  beforeAll(async () => {
    if (!present) return;
    server = await ServerProcess.start({ kind });
    channel = new GrpcChannel({ address: server.endpoint, clock: systemClock });
  });
  afterAll(async () => {
    await channel?.close();
    await server?.dispose();
  });

  const put = async (key: string, value: Uint8Array): Promise<number> => {
    const request = rpc.PutRequest.fromPartial({ key: Buffer.from(key), value });
    const answer = await channel.unary('/etcdserverpb.KV/Put', rpc.PutRequest.encode(request).finish(), {
      timeoutMs: 30_000,
    });
    return rpc.PutResponse.decode(answer).header!.revision;
  };

  it.runIf(present)('with many puts at once, and hears each of them from a watch', async () => {
    const watch = channel.stream('/etcdserverpb.Watch/Watch');
    const value = { key: Buffer.from('k'), rangeEnd: Buffer.from('l') };
    const create = rpc.WatchRequest.fromPartial({ requestUnion: { $case: 'createRequest', value } });
    watch.send(rpc.WatchRequest.encode(create).finish());
    const [created] = (await watch.receive())!;
    expect(rpc.WatchResponse.decode(created!).created).toBe(true);
    // One of them is larger than any window of the server.
    const sizes = Array.from({ length: 300 }, (_, i) => (i === 7 ? 1_000_000 : i * 10));
    const revisions = await Promise.all(sizes.map((size, i) => put(`k${i}`, Buffer.alloc(size, i))));
    expect(new Set(revisions).size).toBe(sizes.length);
    const seen = new Map<string, number>();
    while (seen.size < sizes.length) {
      for (const message of (await watch.receive())!) {
        for (const { kv } of rpc.WatchResponse.decode(message).events) {
          seen.set(Buffer.from(kv!.key).toString(), kv!.value.length);
        }
      }
    }
    expect([...seen].every(([key, size]) => sizes[Number(key.slice(1))] === size)).toBe(true);
    watch.cancel();
  });

  it.runIf(present)('with a mistake, and is told in etcd’s words', async () => {
    await expect(put('', Buffer.alloc(0))).rejects.toMatchObject({
      grpcCode: 3,
      message: 'etcdserver: key is not provided',
      unsent: false,
    });
    await expect(channel.unary('/etcdserverpb.KV/Nothing', Buffer.alloc(0))).rejects.toMatchObject({ grpcCode: 12 });
  });

  it.runIf(present)('and survives that it goes', async () => {
    const watch = channel.stream('/etcdserverpb.Watch/Watch');
    await put('k', Buffer.alloc(0));
    await server.dispose();
    await expect(watch.receive()).rejects.toMatchObject({ grpcCode: 14 });
    await expect(put('k', Buffer.alloc(0))).rejects.toMatchObject({ grpcCode: 14, unsent: true });
  });
});
