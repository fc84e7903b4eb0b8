import {
  AMOUNT,
  ArgumentChecker,
  CHECKED,
  FLAG,
  OBJECT,
  type OptionNames,
  type OptionTable,
  PATH,
  required,
} from '@kontiki/std';
import { DRIVER_OPTIONS } from '../driver/options.js';
import { checker, invalid, isRaftOption } from '../options.js';
import type { NodeId } from '../types.js';
import type { AnyNodeOptions, CallOptions, NodeDriverOptions } from './options.js';
import { isOnDisk } from './replicated-state-machine.js';

export const ASYNC_REMEDY = 'a state machine with asynchronous work has the methods open and applyBatch in its place';

const NODE_OPTIONS: OptionTable = {
  id: required({ ...CHECKED, description: 'a bigint such as 1n' }),
  peers: required({ ...OBJECT, description: "the address of every member, such as { 1: '10.0.0.1:7101' }" }),
  directory: required(PATH),
  stateMachine: required({ ...CHECKED, description: 'an object with the methods apply, snapshot and restore' }),
  join: FLAG,
  timeoutMs: AMOUNT,
  maxCommandBytes: AMOUNT,
  tickMs: AMOUNT,
  snapshotEveryEntries: AMOUNT,
  snapshotEveryBytes: AMOUNT,
  maxWaitingProposals: AMOUNT,
  maxWaitingBytes: AMOUNT,
  maxWaitingReads: AMOUNT,
  maxUnappliedBytes: AMOUNT,
  catchUpDiskBytes: AMOUNT,
  ...{ listen: true, cluster: true, tls: true, raft: true, logger: true, ports: true, onState: true },
  ...{ catchUpEntries: true, catchUpBytes: true, afterSnapshotBytes: true },
  ...{ readRetryTicks: true, maxWritesInFlight: true },
};
export const OPTION_NAMES: readonly string[] = Object.keys(NODE_OPTIONS);

const nodeChecker = new ArgumentChecker(invalid, (name) => (isRaftOption(name) ? `use "raft.${name}"` : undefined));

const CALL_OPTIONS: OptionNames<CallOptions> = { signal: true };

/**
 * Checks what the types say, before a file is created: callers may have none, or read the options from a configuration.
 * Throws RaftError INVALID_OPTIONS.
 */
export function checkNodeOptions<Result>(options: AnyNodeOptions<Result>): void {
  nodeChecker.options('startRaftNode', options, NODE_OPTIONS);
  const { id, stateMachine } = options;
  checkNodeId(id);
  const hasStorage = typeof stateMachine === 'object' && stateMachine !== null && isOnDisk(stateMachine);
  const methods = (stateMachine ?? {}) as unknown as Readonly<Record<string, unknown>>;
  for (const name of [...(hasStorage ? ['open', 'applyBatch'] : ['apply']), 'snapshot', 'restore']) {
    if (typeof methods[name] !== 'function') throw invalid(`stateMachine must have the method ${name}`);
  }
  // Found here, it harms nobody; found at the first command, it stops every member.
  if (Object.prototype.toString.call(methods.apply) === '[object AsyncFunction]') {
    throw invalid(`stateMachine.apply must be synchronous, but is an async function: ${ASYNC_REMEDY}`);
  }
}

/** Throws RaftError INVALID_OPTIONS. */
export function checkNodeId(id: NodeId): void {
  if (typeof id !== 'bigint')
    throw invalid(`the id of a member must be a bigint such as 1n, is ${String(id)} (${typeof id})`);
  if (id <= 0n || id >= 2n ** 64n) throw invalid(`the id of a member must be above 0 and below 2 ** 64, is ${id}`);
}

/** @returns the signal in the options of a call. Throws RaftError INVALID_OPTIONS if they have anything else */
export function signalOf(caller: string, options: CallOptions | undefined): AbortSignal | undefined {
  checker.options(caller, options, CALL_OPTIONS);
  return options?.signal;
}

/** @returns those options of a node that its driver has too */
export function driverOptionsOf(options: object): NodeDriverOptions {
  return Object.fromEntries(Object.entries(options).filter(([name]) => Object.hasOwn(DRIVER_OPTIONS, name)));
}
