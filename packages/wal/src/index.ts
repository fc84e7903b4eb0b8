/**
 * A segmented, checksummed, append-only log in etcd's record format. It stores typed byte strings in order, survives power
 * cuts, and distinguishes interrupted writes from corruption. The meaning of the records is up to the caller.
 *
 * @packageDocumentation
 */

export { checkOneHistory } from './check-one-history.js';
export { WalError, type WalErrorCode, type WalErrorOptions } from './errors.js';
export type { NewRecord, WalRecord, WalRecordWriter } from './frame.js';
export type { CreateOptions, OpenOptions, WalOptions } from './options.js';
export { mayBeCutShort, readWal } from './read-wal.js';
export type { LogCount } from './reader.js';
export type { Repair } from './repair.js';
export type { Segment } from './segment-name.js';
export { verifyWal, type WalProblem } from './verify-wal.js';
export { type OpenedWal, Wal } from './wal.js';
export type { AppendOptions } from './writer.js';
