import { type AsyncClosable, equals, messageOf, warnOnce } from '@kontiki/std';
import { CALLBACK, check, checkOptions, type KindsOf, oneOf } from '../../arguments.js';
import { REQUEST_OPTIONS, type RequestOptions } from '../../calls/call-executor.js';
import { EtcdError } from '../../errors.js';
import { callListener } from '../../events/call-listener.js';
import type { Namespace } from '../../kv/namespace.js';
import { openReplica } from '../../kv/open-replica.js';
import type { StandardSchema } from '../../typed/standard-schema.js';
import type { Duration } from '../../values/duration.js';
import type { KeyValue } from '../../values/key-value.js';
import type { RangeCache } from '../../watch/range-cache.js';
import { checkNamed } from '../base/named.js';
import { completeDefault } from './setting-defaults.js';
import { checkSettings } from './setting-definitions.js';
import { isSameValue } from './setting-fields.js';
import { codecOf, decodeSetting, isFieldOf } from './setting-values.js';

/** A setting. */
export interface Setting<V> {
  /**
   * Any Standard Schema, such as zod, valibot or arktype. Without one, a value and its fields must have the types that
   * they have in the default; any value is accepted where that is `undefined` or `null`.
   */
  readonly schema?: StandardSchema<unknown, V> | undefined;
  /** The value while the key does not exist. It is an output of the schema, and is never converted or validated. */
  readonly default: V;
}

/** Settings by name. */
export type Settings = Readonly<Record<string, Setting<unknown>>>;
/**
 * The values of settings. Each has the output type of its schema, or else the type of its default. A primitive default
 * outside the schema, such as `undefined`, is added to the type.
 */
export type Values<S extends Settings> = {
  readonly [Name in keyof S]: S[Name] extends {
    readonly schema: StandardSchema<unknown, infer Out>;
    readonly default: infer D;
  }
    ? unknown extends Out
      ? D
      : Out | (D extends object ? never : [Extract<Out, D>] extends [never] ? D : never)
    : S[Name]['default'];
};

/** The input of a schema that converts values. @inline */
type InputOf<T> = T extends { readonly schema: StandardSchema<infer In, unknown> }
  ? unknown extends In
    ? never
    : In
  : never;

/** Keys are read as bytes, because a key of another program need not be text. */
type Stored = KeyValue<Uint8Array, Uint8Array>;

/** Options of {@link configuration}. */
export interface ConfigurationOptions {
  /**
   * Called for a stored value that is invalid. The last valid one or the default is used. Without it, an invalid value
   * fails the start, and later causes a process warning.
   */
  readonly onInvalid?: ((error: EtcdError) => void) | undefined;
  /** For each request of the first read. Default: that of the client. */
  readonly timeout?: Duration | undefined;
  /** Closes the configuration. */
  readonly signal?: AbortSignal | undefined;
}

const OPTIONS: KindsOf<ConfigurationOptions> = { ...REQUEST_OPTIONS, onInvalid: CALLBACK };
const WARNING = 'KONTIKI_SETTING_IGNORED';
/** Further keys and fields that are ignored get one common warning. */
const MAX_UNKNOWN_KEYS = 20;
const KEY_DECODER = new TextDecoder('utf-8', { ignoreBOM: true });

/** Settings that can be changed at runtime. Each is stored in its own key, as JSON or as a bare string. */
export class Configuration<S extends Settings> implements AsyncClosable {
  readonly #space: Namespace;
  readonly #folder: string;
  readonly #settings: S;
  /** The keys of each setting: its own, and those of its fields. */
  readonly #stored: Map<string, Map<string, Stored>> = new Map();
  readonly #unknownKeys: Set<string> = new Set();
  readonly #values: Map<string, unknown> = new Map();
  readonly #defaults: ReadonlyMap<string, unknown>;
  /** The keys of each invalid setting at its last warning. */
  readonly #warned: Map<string, ReadonlyMap<string, Stored>> = new Map();
  readonly #observers: Set<(name: keyof S) => void> = new Set();
  readonly #cache: RangeCache<Uint8Array, Uint8Array>;

  /** @internal */
  constructor(
    space: Namespace,
    folder: string,
    settings: S,
    cache: RangeCache<Uint8Array, Uint8Array>,
    options: ConfigurationOptions,
  ) {
    this.#space = space;
    this.#folder = folder;
    this.#settings = settings;
    this.#cache = cache;
    this.#defaults = new Map(Object.entries(settings).map(([name, setting]) => [name, completeDefault(setting)]));
    // What it throws for one of the first values rejects `configuration`.
    this.#apply(cache.values(), options.onInvalid ?? ((error) => this.#refuseStart(error)));
    const { onInvalid = (error: EtcdError): void => this.#warnOfInvalid(error) } = options;
    cache.onRevision((changes) => this.#apply(changes, (error) => callListener(onInvalid, error)));
  }

  /** Whether changes arrive. While it is false, the last values stay in effect; `client.on('retry')` has the errors. */
  get isCurrent(): boolean {
    return this.#cache.isCurrent;
  }

  /** The current values. */
  get values(): Values<S> {
    return Object.fromEntries<unknown>(Object.keys(this.#settings).map((name) => [name, this.get(name)])) as Values<S>;
  }

  /** The current value. */
  get<Name extends keyof S>(name: Name): Values<S>[Name] {
    const key = this.#key(name);
    return (this.#values.has(key) ? this.#values.get(key) : this.#defaults.get(key)) as Values<S>[Name];
  }

  /** Replaces the whole value. Observers, including this object, receive it a little later. @throws EtcdError `INVALID_VALUE` */
  async set<Name extends keyof S>(
    name: Name,
    value: Values<S>[Name] | InputOf<S[Name]>,
    options?: RequestOptions,
  ): Promise<void> {
    const key = this.#key(name);
    await this.#space.store({ value: codecOf(this.#settings[key]!) }).put(key, value, options);
  }

  /**
   * Calls `observer` with the name of each changed setting, after the whole transaction has been applied.
   *
   * @returns a function that removes it
   */
  on(event: 'change', observer: (name: keyof S) => void): () => void;
  /** Calls `observer` when all settings were loaded again because the cluster was restored or replaced. */
  on(event: 'reset', observer: () => void): () => void;
  on(event: 'change' | 'reset', observer: (name: keyof S) => void): () => void {
    check('event', event, oneOf('change', 'reset'));
    check('observer', observer, CALLBACK);
    if (event === 'reset') return this.#cache.on('reset', observer as () => void);
    this.#observers.add(observer);
    return () => void this.#observers.delete(observer);
  }

  /** Stops following changes. */
  close(): Promise<void> {
    return this.#cache.close();
  }

  /** Like {@link close}. */
  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  #key(name: keyof S): string {
    if (!Object.hasOwn(this.#settings, name)) check('name', name, oneOf(...Object.keys(this.#settings)));
    return String(name);
  }

  /** Applies all keys of a revision before it calls the application, which may read any setting. */
  #apply(changes: readonly { readonly key: Uint8Array }[], onInvalid: (error: EtcdError) => void): void {
    const names = new Set(
      changes.flatMap(({ key }) => this.#store(KEY_DECODER.decode(key), this.#cache.get(key)) ?? []),
    );
    const before = new Map([...names].map((name) => [name, this.get(name)]));
    const errors = [...names].flatMap((name) => this.#update(name) ?? []);
    for (const error of errors) onInvalid(error);
    for (const [name, value] of before) {
      if (!isSameValue(value, this.get(name))) for (const observer of this.#observers) callListener(observer, name);
    }
  }

  /** @returns the setting that the key belongs to */
  #store(key: string, kv: Stored | undefined): string | undefined {
    const name = this.#settingOf(key);
    // An import from Consul has an empty key for each folder.
    const isAbsent = kv === undefined || (name !== key && kv.value.length === 0 && /(?:^|\/)$/.test(key));
    if (name === undefined) {
      if (isAbsent) this.#unknownKeys.delete(key);
      else this.#warnOfIgnored(key, `the settings are ${Object.keys(this.#settings).join(', ')}`);
    } else if (isAbsent) this.#stored.get(name)?.delete(key);
    else this.#stored.set(name, (this.#stored.get(name) ?? new Map()).set(key, kv));
    return name;
  }

  #settingOf(key: string): string | undefined {
    if (Object.hasOwn(this.#settings, key)) return key;
    return Object.keys(this.#settings)
      .filter((name) => key.startsWith(`${name}/`) && isFieldOf(this.#settings[name]!, pathOf(key, name)))
      .sort()
      .at(-1);
  }

  /** @returns why the setting keeps its last value */
  #update(name: string): EtcdError | undefined {
    const stored = this.#stored.get(name) ?? new Map<string, Stored>();
    try {
      if (stored.size > 0) this.#values.set(name, this.#decode(name, stored));
      else this.#values.delete(name);
    } catch (cause) {
      const message = `${name} ${this.#fallbackOf(name)}: ${messageOf(cause)}`;
      const modRevision = [...stored.values()].reduce((latest, kv) => Math.max(latest, kv.modRevision), 0);
      return new EtcdError('INVALID_VALUE', message, { key: name, modRevision, cause });
    }
    this.#warned.delete(name);
    return undefined;
  }

  #fallbackOf(name: string): string {
    return this.#values.has(name) ? 'keeps its last value' : 'uses its default';
  }

  #decode(name: string, stored: ReadonlyMap<string, Stored>): unknown {
    const own = stored.get(name);
    for (const [key, { modRevision }] of stored) {
      // The setting's own key is meant to replace the fields that were stored before it.
      if (own === undefined || key === name || modRevision < own.modRevision) continue;
      this.#warnOfIgnored(key, `delete it, and store the whole setting in ${this.#folder}${name}`);
    }
    const keys = own === undefined ? [...stored.keys()].sort() : [name];
    const fields = new Map(keys.map((key) => [pathOf(key, name), stored.get(key)!.value]));
    const { value, unknown } = decodeSetting(this.#settings[name]!, fields);
    for (const path of unknown) this.#warnOfIgnored([name, ...path].join('/'), `${name} has no such field`);
    return value;
  }

  #refuseStart({ key, modRevision, cause }: EtcdError): never {
    const remedy = 'Correct it, or pass onInvalid to start with the default';
    const message = `${this.#folder}${key} is invalid: ${messageOf(cause)}. ${remedy}`;
    throw new EtcdError('INVALID_VALUE', message, { key, modRevision, cause });
  }

  /** The error's own message may quote the value, which can be a secret. */
  #warnOfInvalid({ key, modRevision }: EtcdError): void {
    const name = String(key);
    const stored = this.#stored.get(name) ?? new Map<string, Stored>();
    const warned = this.#warned.get(name);
    if (warned !== undefined && haveSameValues(warned, stored)) return;
    this.#warned.set(name, new Map(stored));
    const problem = `${this.#folder}${name} has an invalid value at revision ${modRevision}`;
    const remedy = 'correct the value, or pass onInvalid to see the reason';
    warnOnce(WARNING, `${problem}, so the setting ${this.#fallbackOf(name)}: ${remedy}`);
  }

  #warnOfIgnored(key: string, reason: string): void {
    if (this.#unknownKeys.size < MAX_UNKNOWN_KEYS) this.#unknownKeys.add(key);
    const isNamed = this.#unknownKeys.has(key);
    warnOnce(
      WARNING,
      isNamed ? `${this.#folder}${key} is ignored: ${reason}` : `further keys below ${this.#folder} are ignored`,
    );
  }
}

/**
 * Reads settings below a name and keeps them up to date.
 *
 * @example
 * const config = await configuration(client, 'config/web', { port: { schema: z.number().int(), default: 80 } });
 * config.get('port');
 * config.on('change', (name) => console.log(name, config.values[name]));
 * @throws EtcdError
 */
export async function configuration<S extends Settings>(
  client: Namespace,
  name: string,
  settings: S,
  options: ConfigurationOptions = {},
): Promise<Configuration<S>> {
  checkNamed(client, name);
  checkSettings(settings);
  checkOptions(options, OPTIONS);
  const space = client.namespace(`${name}/`);
  const keys = space.namespace('', { keys: 'bytes' });
  const { signal, timeout } = options;
  const cache = await openReplica(keys, { prefix: '' }, { as: 'bytes', signal, timeout }, { stateOnly: true });
  try {
    return new Configuration(space, `${name}/`, settings, cache, options);
  } catch (error) {
    await cache.close();
    throw error;
  }
}

function pathOf(key: string, setting: string): readonly string[] {
  return key === setting ? [] : key.slice(setting.length + 1).split('/');
}

function haveSameValues(a: ReadonlyMap<string, Stored>, b: ReadonlyMap<string, Stored>): boolean {
  return a.size === b.size && [...a].every(([key, { value }]) => b.has(key) && equals(value, b.get(key)!.value));
}
