import { invalid } from '../options.js';
import type { NodeId } from '../types.js';
import type { RaftNodeOptions } from './options.js';

const NUMBERS = [
  'timeoutMs',
  'maxCommandBytes',
  'tickMs',
  'snapshotEveryEntries',
  'snapshotEveryBytes',
  'maxWaitingProposals',
  'maxWaitingBytes',
  'maxWaitingReads',
] as const;

/**
 * Checks what the types say, before a file is created: callers may have none, or read the options from a configuration.
 * Throws RaftError INVALID_OPTIONS.
 */
export function checkNodeOptions<Result>(options: RaftNodeOptions<Result>): void {
  if (typeof options !== 'object' || options === null) {
    throw invalid('startRaftNode needs an object with the options id, peers, directory, stateMachine');
  }
  const { id, peers, directory, stateMachine } = options;
  checkNodeId(id);
  if (typeof peers !== 'object' || peers === null) {
    throw invalid("peers must have the address of every member, such as { 1: '10.0.0.1:7101' }");
  }
  if (typeof directory !== 'string' || directory === '') throw invalid(`directory must be a path, is '${directory}'`);
  for (const name of ['apply', 'snapshot', 'restore'] as const) {
    if (typeof stateMachine?.[name] !== 'function') throw invalid(`stateMachine must have the method ${name}`);
  }
  for (const name of NUMBERS) {
    const value: unknown = options[name];
    if (value !== undefined && !(typeof value === 'number' && value >= 0)) {
      throw invalid(`${name} must be a number of at least 0, is ${String(value)}`);
    }
  }
}

/** Throws RaftError INVALID_OPTIONS. */
export function checkNodeId(id: NodeId): void {
  if (typeof id !== 'bigint')
    throw invalid(`the id of a member must be a bigint such as 1n, is ${String(id)} (${typeof id})`);
}
