/** A flag that etcd has removed. Old command lines, unit files and samples still contain it. */
export interface RemovedFlag {
  /** First minor version of etcd without it. */
  readonly since: '3.4' | '3.5' | '3.6' | '3.7';
  /** Whether it can be given without a value. */
  readonly isBoolean: boolean;
  /** Whether the value requests nothing, so that it can be ignored. */
  isIdle(value: string): boolean;
  /** Why it was removed, or what to use instead. */
  readonly reason: string;
  /** Whether ignoring other values would start a different server than intended. They are rejected from every source then. */
  readonly isEssential: boolean;
}

const anything = (): boolean => true;
const nothing = (value: string): boolean => value === '';
const oneOf =
  (...values: readonly string[]) =>
  (value: string): boolean =>
    value === '' || values.includes(value.toLowerCase());
const off = oneOf('false', 'f', '0', 'no', 'off', 'n');

type Options = Partial<Pick<RemovedFlag, 'isBoolean' | 'isEssential'>>;

function removed(
  since: RemovedFlag['since'],
  isIdle: RemovedFlag['isIdle'],
  reason: string,
  options: Options = {},
): RemovedFlag {
  return { since, isIdle, reason, isBoolean: false, isEssential: false, ...options };
}

const ONLY_PROXY = 'it only tunes the proxy of API v2';

/** By name. For renamed flags see `OLD_NAMES`. */
export const REMOVED_FLAGS: ReadonlyMap<string, RemovedFlag> = new Map([
  ['ca-file', removed('3.4', nothing, 'use --trusted-ca-file', { isEssential: true })],
  ['peer-ca-file', removed('3.4', nothing, 'use --peer-trusted-ca-file', { isEssential: true })],
  ['debug', removed('3.5', off, 'use --log-level=debug', { isBoolean: true })],
  ['log-output', removed('3.5', oneOf('default', 'stderr'), 'use --log-outputs')],
  ['log-package-levels', removed('3.5', nothing, 'use --log-level')],
  ['next-cluster-version-compatible', removed('3.5', off, 'it helped to leave etcd 3.4', { isBoolean: true })],
  ['enable-v2', removed('3.6', off, 'there is no API v2', { isBoolean: true })],
  ['experimental-enable-v2v3', removed('3.6', nothing, 'there is no API v2')],
  ['proxy', removed('3.6', oneOf('off', 'false'), 'there is no proxy of API v2', { isEssential: true })],
  ['proxy-dial-timeout', removed('3.6', anything, ONLY_PROXY)],
  ['proxy-failure-wait', removed('3.6', anything, ONLY_PROXY)],
  ['proxy-read-timeout', removed('3.6', anything, ONLY_PROXY)],
  ['proxy-refresh-interval', removed('3.6', anything, ONLY_PROXY)],
  ['proxy-write-timeout', removed('3.6', anything, ONLY_PROXY)],
  ['discovery', removed('3.7', nothing, 'name the members in --initial-cluster', { isEssential: true })],
  ['discovery-proxy', removed('3.7', anything, 'it only tunes --discovery')],
]);
