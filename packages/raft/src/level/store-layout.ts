/*
 * The records of a member's store:
 *
 *   !data!<key>     a value of the caller, unchanged
 *   !raft!owner     identifies the directory of the member
 *   !raft!history   absent until the first recovery
 *   !raft!index     the last applied entry, as `+<index>.0`
 *   !raft!digest    `<index> <number of keys> <sum of their checksums> <owner>`
 *
 * Every batch writes the last two. A release without checksums reads the index as a number and writes plain digits,
 * which marks the digest as outdated in the same batch that outdates it.
 */
import { fromLatin1, messageOf } from '@kontiki/std';
import type { AbstractLevel } from 'abstract-level';
import { RaftError } from '../errors.js';

/** Any `abstract-level` database or sublevel, whichever formats it stores. */
// biome-ignore lint/suspicious/noExplicitAny: the first parameter is invariant, and differs between implementations
export interface LevelStore<K, V> extends AbstractLevel<any, K, V> {
  // biome-ignore lint/suspicious/noExplicitAny: its type is invariant in the class, so a subclass would not be assignable
  hooks: any;
}
export type ByteStore = LevelStore<Uint8Array, Uint8Array>;

export const BYTES = { keyEncoding: 'view', valueEncoding: 'view' } as const;
export const DATA_START: Uint8Array = fromLatin1('!data!');
export const DATA_END: Uint8Array = fromLatin1('!data"');
export const OWNER: Uint8Array = fromLatin1('!raft!owner');
export const HISTORY: Uint8Array = fromLatin1('!raft!history');
export const INDEX: Uint8Array = fromLatin1('!raft!index');
export const DIGEST: Uint8Array = fromLatin1('!raft!digest');
/** Limits of one read or write when all records are processed. */
export const CHUNK_ENTRIES = 1000;
export const CHUNK_BYTES: number = 1024 * 1024;

export function dataKey(key: Uint8Array): Uint8Array {
  const stored = Buffer.allocUnsafe(DATA_START.length + key.length);
  stored.set(DATA_START);
  stored.set(key, DATA_START.length);
  return stored;
}

export function corrupt(problem: string, options?: ErrorOptions): RaftError {
  const remedy =
    'Remove this member, and add one with a new id, an empty directory and an empty store. If it is the only one, restore a backup';
  return new RaftError('CORRUPT', `the store is corrupt: ${problem}. ${remedy}`, options);
}

/** Converts the store's own reports of damage to CORRUPT, and returns other errors unchanged. */
export function translateError(error: unknown): unknown {
  const damage: unknown = [error, Object(error).cause].find((each) => each?.code === 'LEVEL_CORRUPTION');
  return damage === undefined ? error : corrupt(messageOf(damage), { cause: damage });
}
