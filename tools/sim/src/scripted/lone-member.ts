/*
 * One member of the simulator on a disk that a test has prepared. Each start has a world of its own, whose checks begin
 * with the data that the member finds.
 */
import { Deferred, type FileSystem } from '@kontiki/std';
import type { LocalMember, ServerOptions } from 'kontiki/internal';
import { ClusterChecks } from '../checks/cluster-checks.js';
import { MemberChecks } from '../checks/member-checks.js';
import { optionsOf, peerUrlOf } from '../cluster/member-host.js';
import { type AdaptPorts, MemberProcess } from '../cluster/member-process.js';
import { startClientProcess } from '../world/host.js';
import { World } from '../world/world.js';
import { SETTINGS } from './settings.js';
import { SimulatedTime } from './time.js';

export const OPTIONS: ServerOptions = optionsOf([
  ...SETTINGS.flags,
  ...['--name=m0', '--data-dir=/data', '--max-wals=1', '--heartbeat-interval=10', '--election-timeout=100'],
  `--initial-advertise-peer-urls=${peerUrlOf('m0')}`,
]);

/** The time of the member that was started last. For earlier ones, time stands still. */
export let time: SimulatedTime = new SimulatedTime(new World(1));

export interface OpenOptions {
  /** Default 1. */
  readonly seed?: number;
  readonly adaptPorts?: AdaptPorts;
  readonly onLog?: (message: string) => void;
}

export function withWal(walDirectory: string, options: ServerOptions = OPTIONS): ServerOptions {
  return { ...options, member: { ...options.member, walDirectory } };
}

/** Resolves when raft runs, and rejects if the member refuses to start. */
export function open(
  disk: FileSystem,
  options: ServerOptions = OPTIONS,
  { seed = 1, adaptPorts = (ports) => ports, onLog }: OpenOptions = {},
): Promise<LocalMember> {
  const world = new World(seed);
  // An unhandled rejection fails the test run, even if the test takes every error for a refusal.
  world.onViolation = (violation) => void Promise.reject(violation);
  time = new SimulatedTime(world);
  const checks = new ClusterChecks(world, 1, 1);
  checks.forgetHistory();
  const process = { ...startClientProcess(world, 'm0'), fileSystem: disk };
  process.host.onLog = onLog;
  const running = new MemberProcess(process);
  const opened = new Deferred<LocalMember>();
  running.onOpen = (member) => opened.resolve(member);
  running
    .run(options, SETTINGS, new MemberChecks(checks, process, () => {}), adaptPorts)
    .catch((error: unknown) => opened.reject(error));
  return time.until(opened.promise, 'a start');
}

/** Resolves when the member leads, and has applied its log. */
export async function start(
  disk: FileSystem,
  options: ServerOptions = OPTIONS,
  more: OpenOptions = {},
): Promise<LocalMember> {
  const member = await open(disk, options, more);
  await time.until(member.consensus.readBarrier(), 'an election');
  return member;
}

/** Starts a member and stops it, without waiting for a leader. */
export async function startAndStop(disk: FileSystem, options: ServerOptions): Promise<void> {
  const member = await open(disk, options);
  await time.until(member.stop(), 'a stop');
}
