import { BinaryReader, BinaryWriter } from '@kontiki/proto';
import { RangeRequestTag } from '@kontiki/proto/tags';
import { isEtcdError } from '../errors.js';
import { headerOf } from '../wire/header.js';
import type { Probe } from './history.js';

export const PROBE = { path: '/etcdserverpb.KV/Range', isRepeatable: true } as const;

/** @param range  makes the call {@link PROBE} */
export function createProbe(range: (message: Uint8Array) => Promise<Uint8Array>): Probe {
  return async (key, revision) => {
    const writer = new BinaryWriter().tag(RangeRequestTag.key).bytes(key);
    writer.tag(RangeRequestTag.revision).int64Number(revision).tag(RangeRequestTag.countOnly).bool(true);
    try {
      return headerOf(await range(writer.finish()));
    } catch (error) {
      if (isEtcdError(error, 'COMPACTED')) return undefined;
      throw error;
    }
  };
}

/** The key of a request that reads; `undefined` for other requests. */
export function keyReadBy(path: string, message: Uint8Array): Uint8Array | undefined {
  const reader = new BinaryReader(message);
  return path === PROBE.path && reader.tag() === RangeRequestTag.key ? reader.bytes() : undefined;
}
