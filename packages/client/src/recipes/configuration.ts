import { type AsyncClosable, equals, warnOnce } from '@kontiki/std';
import { CALLBACK, check, checkOptions, isObject, type Kind, type KindsOf, oneOf, SIGNAL } from '../arguments.js';
import type { RequestOptions } from '../calls/call-executor.js';
import { EtcdError } from '../errors.js';
import { callListener } from '../events/call-listener.js';
import type { Namespace } from '../kv/namespace.js';
import type { StandardSchema } from '../typed/standard-schema.js';
import type { KeyValue } from '../values/key-value.js';
import type { RangeCache } from '../watch/range-cache.js';
import { checkNamed } from './named.js';
import { type CompletedDefault, completeDefault } from './setting-defaults.js';
import { isSameValue } from './setting-fields.js';
import { codecOf, decodeFields, decodeSetting, hasFields } from './setting-values.js';

/** A setting. */
export interface Setting<V> {
  /**
   * Any Standard Schema, such as zod, valibot or arktype. Without one, a value must have the same type as the default; any value is
   * accepted if that is `undefined` or `null`.
   */
  readonly schema?: StandardSchema<unknown, V> | undefined;
  /** The value while the key does not exist. It is an output of the schema, and is never converted. */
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
  /** Called for a stored value that is invalid. The last valid one or the default is used. Default: a process warning. */
  readonly onInvalid?: ((error: EtcdError) => void) | undefined;
  /** Closes the configuration. */
  readonly signal?: AbortSignal | undefined;
}

const SETTINGS: Kind = {
  description: 'an object with { default } for each setting',
  accepts: isObject,
};
const OPTIONS: KindsOf<ConfigurationOptions> = { onInvalid: CALLBACK, signal: SIGNAL };
const WARNING = 'KONTIKI_SETTING_IGNORED';
/** Further keys that are no settings get one common warning. */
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
  readonly #defaults: ReadonlyMap<string, CompletedDefault>;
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
    const { onInvalid = (error: EtcdError): void => this.#warnOfInvalid(error) } = options;
    // What it throws for one of the first values rejects `configuration`.
    this.#apply([...cache.values()], onInvalid);
    for (const name of this.#defaults.keys()) if (!this.#stored.has(name)) this.#warnOfDefault(name);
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
    return (this.#values.has(key) ? this.#values.get(key) : this.#defaults.get(key)!.value) as Values<S>[Name];
  }

  /** Stores a value. Observers, including this object, receive it a little later. @throws EtcdError `INVALID_VALUE` */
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
    for (const name of names) this.#warnOfDefault(name);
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
      else this.#warnOfUnknown(key);
    } else if (isAbsent) this.#stored.get(name)?.delete(key);
    else this.#stored.set(name, (this.#stored.get(name) ?? new Map()).set(key, kv));
    return name;
  }

  #settingOf(key: string): string | undefined {
    if (Object.hasOwn(this.#settings, key)) return key;
    const above = Object.keys(this.#settings).filter((name) => key.startsWith(`${name}/`));
    return above
      .sort()
      .reverse()
      .find((name) => hasFields(this.#settings[name]!));
  }

  /** @returns why the setting keeps its last value */
  #update(name: string): EtcdError | undefined {
    const stored = this.#stored.get(name);
    if (stored === undefined || stored.size === 0) this.#values.delete(name);
    else {
      try {
        this.#values.set(name, this.#decode(name, stored));
      } catch (cause) {
        const message = `${name} ${this.#fallbackOf(name)}: ${cause instanceof Error ? cause.message : cause}`;
        const modRevision = [...stored.values()].reduce((latest, kv) => Math.max(latest, kv.modRevision), 0);
        return new EtcdError('INVALID_VALUE', message, { key: name, modRevision, cause });
      }
    }
    this.#warned.delete(name);
    return undefined;
  }

  #fallbackOf(name: string): string {
    return this.#values.has(name) ? 'keeps its last value' : 'uses its default';
  }

  #decode(name: string, stored: ReadonlyMap<string, Stored>): unknown {
    const setting = this.#settings[name]!;
    const own = stored.get(name);
    const key = this.#folder + name;
    if (own === undefined) {
      const fields = new Map([...stored].map(([path, kv]) => [path.slice(name.length + 1), kv.value]));
      const { value, isUnvalidated } = decodeFields(setting, fields);
      if (isUnvalidated) warnOfUnvalidated(key);
      return value;
    }
    if (stored.size > 1) warnOnce(WARNING, `the keys below ${key}/ are ignored until you delete the key ${key}`);
    return decodeSetting(setting, own.value);
  }

  /** The error's own message may quote the value, which can be a secret. */
  #warnOfInvalid({ key, modRevision }: EtcdError): void {
    const name = String(key);
    const stored = this.#stored.get(name)!;
    const warned = this.#warned.get(name);
    if (warned !== undefined && haveSameValues(warned, stored)) return;
    this.#warned.set(name, new Map(stored));
    const problem = `${this.#folder}${name} has an invalid value at revision ${modRevision}`;
    const remedy = 'correct the value, or pass onInvalid to see the reason';
    warnOnce(WARNING, `${problem}, so the setting ${this.#fallbackOf(name)}: ${remedy}`);
  }

  #warnOfDefault(name: string): void {
    const { problem } = this.#defaults.get(name)!;
    if (problem === undefined || this.#values.has(name)) return;
    warnOnce(WARNING, `${this.#folder}${name} uses a default that ${problem}: complete it, or store the setting`);
  }

  #warnOfUnknown(key: string): void {
    if (this.#unknownKeys.size < MAX_UNKNOWN_KEYS) this.#unknownKeys.add(key);
    const subject = this.#unknownKeys.has(key) ? `${this.#folder}${key} is` : `further keys below ${this.#folder} are`;
    warnOnce(WARNING, `${subject} ignored: the settings are ${Object.keys(this.#settings).join(', ')}`);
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
  checkSettings(name, settings);
  checkOptions(options, OPTIONS);
  if (name.endsWith('/')) {
    warnOnce(
      WARNING,
      `only keys below ${name}/ are read: for those directly below ${name}, remove the slash from the name`,
    );
  }
  const space = client.namespace(`${name}/`);
  const keys = space.namespace('', { keys: 'bytes' });
  const cache = await keys.replica(
    { prefix: '' },
    { as: 'bytes', recover: true, stateOnly: true, signal: options.signal },
  );
  try {
    return new Configuration(space, `${name}/`, settings, cache, options);
  } catch (error) {
    await cache.close();
    throw error;
  }
}

/** @throws EtcdError `INVALID_ARGUMENT` */
function checkSettings(folder: string, settings: Settings): void {
  check('settings', settings, SETTINGS);
  for (const [name, setting] of Object.entries<unknown>(settings)) {
    if (!isObject(setting) || !('default' in setting)) {
      const remedy = 'write { default: value } or { schema, default: value }';
      throw new EtcdError('INVALID_ARGUMENT', `settings.${name} has no default: ${remedy}`);
    }
    // A schema of zod has a method named `default`.
    if ('~standard' in setting && setting['schema'] === undefined) {
      const problem = `the setting ${folder}/${name} is a schema, so it is not validated and its default may be wrong`;
      warnOnce(WARNING, `${problem}: write { schema, default: value }`);
    }
  }
}

function warnOfUnvalidated(key: string): void {
  const problem = `${key} may break its schema, because fields of its default were put back after the validation`;
  warnOnce(
    WARNING,
    `${problem}: store the setting whole, as JSON in the key ${key}, and delete the keys below ${key}/`,
  );
}

function haveSameValues(a: ReadonlyMap<string, Stored>, b: ReadonlyMap<string, Stored>): boolean {
  return a.size === b.size && [...a].every(([key, { value }]) => b.has(key) && equals(value, b.get(key)!.value));
}
