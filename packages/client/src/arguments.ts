import { ArgumentChecker, hasTag, isObject, type Kind, type KindsOf, type OptionTable } from '@kontiki/std';
import { EtcdError } from './errors.js';

/**
 * Runtime checks of arguments, for callers without TypeScript. Each public function first checks its arguments, and its
 * options by a table of {@link KindsOf} that must list all of them. All throw EtcdError `INVALID_ARGUMENT`.
 */
export {
  BYTES,
  CALLBACK,
  CHECKED,
  CLOCK,
  COUNT,
  describeValue as describe,
  FLAG,
  isBytes,
  isObject,
  type Kind,
  type KindsOf,
  listOf,
  made,
  NAME,
  OBJECT,
  oneOf,
  orInfinity,
  POSITIVE,
  RANDOM,
  required,
  SIGNAL,
  secret,
  TEXT,
} from '@kontiki/std';

const checker = new ArgumentChecker((message) => new EtcdError('INVALID_ARGUMENT', message), remedyFor);

export function check(name: string, value: unknown, kind: Kind): void {
  checker.value(name, value, kind);
}

/** Refuses an invalid or unknown option. */
export function checkOptions<Options>(options: unknown, kinds: KindsOf<Options>, of = ''): void {
  checker.options('', options, kinds as OptionTable, of);
}

/** Like {@link checkOptions} for an object that may have further properties. */
export function checkProperties<Options>(options: unknown, kinds: KindsOf<Options>, of = ''): void {
  checker.properties('', options, kinds as OptionTable, of);
}

export function invalid(name: string, value: unknown, kind: Kind): EtcdError {
  return checker.invalid(name, value, kind);
}

export function unknownOption(option: string, remedy: string): EtcdError {
  return checker.unknown(option, remedy);
}

/** Refuses options in an argument that a function does not have. Other values may come from `map` or `then`. */
export function refuseSurplus(argument: unknown, remedy: string): void {
  if (!isObject(argument)) return;
  if (hasTag(argument, 'AbortSignal')) throw unknownOption('signal', remedy);
  for (const name of Object.keys(argument)) if (argument[name] !== undefined) throw unknownOption(name, remedy);
}

const OF_GRPC_JS: ReadonlySet<string> = new Set(['credentials', 'interceptors', 'channelOptions']);

function remedyFor(name: string, kinds: OptionTable): string | undefined {
  if ('transport' in kinds && OF_GRPC_JS.has(name)) return 'createClient of @kontiki/client/grpc-js has it';
  if (name === 'ifModRevision') return 'use update, or a transaction with the condition t.mod(key).eq(revision)';
  if (name === 'ttl' && 'lease' in kinds) return 'pass { lease: await client.lease({ ttl, keepAlive: false }) }';
  if (name === 'timeout' && 'wait' in kinds) return 'the option wait limits the time';
  return undefined;
}
