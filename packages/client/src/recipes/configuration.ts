import { type AsyncClosable, warnOnce } from '@kontiki/std';
import { CALLBACK, check, checkOptions, isObject, type Kind, type KindsOf, oneOf, SIGNAL } from '../arguments.js';
import type { RequestOptions } from '../call-executor.js';
import { callListener } from '../call-listener.js';
import { EtcdError } from '../errors.js';
import type { KeyValue } from '../key-value.js';
import type { Namespace } from '../kv/namespace.js';
import type { StandardSchema } from '../typed/standard-schema.js';
import type { ResetEvent, Watch } from '../watch/watch.js';
import type { KeyEvent } from '../wire/watch-response.js';
import { checkNamed } from './named.js';
import { codecOf, decodeFields, decodeSetting, hasFields } from './setting-values.js';

/** A setting. */
export interface Setting<V> {
  /**
   * Any Standard Schema, such as zod, valibot or arktype. Without one, a value must have the same type as the default; any value is
   * accepted if that is `undefined` or `null`.
   */
  readonly schema?: StandardSchema<unknown, V> | undefined;
  /** The value while the key does not exist. */
  readonly default: V;
}

/** Settings by name. */
export type Settings = Readonly<Record<string, Setting<unknown>>>;
/** The values of settings. */
export type Values<S extends Settings> = { readonly [Name in keyof S]: S[Name]['default'] };

/** Options of {@link configuration}. */
export interface ConfigurationOptions {
  /** Called for a stored value that is invalid. The last valid one stays in effect. Default: a process warning. */
  readonly onInvalid?: ((error: EtcdError) => void) | undefined;
  /** Closes the configuration. */
  readonly signal?: AbortSignal | undefined;
}

const SETTINGS: Kind = {
  description: 'an object with { default } for each setting',
  accepts: (value) => isObject(value) && Object.values(value).every((each) => isObject(each) && 'default' in each),
};
const OPTIONS: KindsOf<ConfigurationOptions> = { onInvalid: CALLBACK, signal: SIGNAL };
const WARNING = 'KONTIKI_SETTING_IGNORED';
/** Further keys that are no settings get one common warning. */
const MAX_UNKNOWN_KEYS = 20;

/** Settings that can be changed at runtime. Each is stored in its own key, as JSON or as a bare string. */
export class Configuration<S extends Settings> implements AsyncClosable {
  readonly #space: Namespace;
  readonly #folder: string;
  readonly #settings: S;
  /** The keys of each setting: its own, and those of its fields. */
  readonly #stored: Map<string, Map<string, KeyValue<Uint8Array>>> = new Map();
  readonly #unknownKeys: Set<string> = new Set();
  #onInvalid: (error: EtcdError) => void;
  readonly #values: Map<string, unknown> = new Map();
  readonly #observers: Set<(name: keyof S) => void> = new Set();
  readonly #resetObservers: Set<() => void> = new Set();
  readonly #watch: Watch<KeyEvent<Uint8Array> | ResetEvent<Uint8Array>>;

  /** @internal */
  constructor(
    space: Namespace,
    folder: string,
    settings: S,
    page: { readonly revision: number; readonly kvs: readonly KeyValue<Uint8Array>[] },
    { onInvalid = (error) => warnOfInvalid(folder, error), signal }: ConfigurationOptions,
  ) {
    this.#space = space;
    this.#folder = folder;
    this.#settings = settings;
    // What it throws for one of the first values rejects `configuration`.
    this.#onInvalid = onInvalid;
    this.#all(page.kvs);
    this.#onInvalid = (error) => callListener(onInvalid, error);
    const options = { from: page.revision + 1, as: 'bytes', onCompacted: 'resync', signal } as const;
    this.#watch = space.watch({ prefix: '' }, options);
    // Fails if the configuration was closed. The last values stay in effect.
    void this.#follow().catch(() => undefined);
  }

  /** The current values. */
  get values(): Values<S> {
    return Object.fromEntries(Object.keys(this.#settings).map((name) => [name, this.get(name)])) as Values<S>;
  }

  /** The current value. */
  get<Name extends keyof S>(name: Name): Values<S>[Name] {
    const key = this.#key(name);
    return this.#values.has(key) ? this.#values.get(key) : this.#settings[name]!.default;
  }

  /** Stores a value. Observers, including this object, receive it a little later. @throws EtcdError `INVALID_VALUE` */
  async set<Name extends keyof S>(name: Name, value: Values<S>[Name], options?: RequestOptions): Promise<void> {
    const key = this.#key(name);
    await this.#space.store({ value: codecOf(this.#settings[key]!) }).put(key, value, options);
  }

  /** Calls `observer` with the name of each changed setting. @returns a function that removes it */
  on(event: 'change', observer: (name: keyof S) => void): () => void;
  /** Calls `observer` when all settings were loaded again because the cluster was restored or replaced. */
  on(event: 'reset', observer: () => void): () => void;
  on(event: 'change' | 'reset', observer: (name: keyof S) => void): () => void {
    check('event', event, oneOf('change', 'reset'));
    check('observer', observer, CALLBACK);
    const observers = event === 'change' ? this.#observers : this.#resetObservers;
    observers.add(observer as () => void);
    return () => void observers.delete(observer as () => void);
  }

  /** Stops following changes. */
  close(): Promise<void> {
    return this.#watch.close();
  }

  /** Like {@link close}. */
  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  #key(name: keyof S): string {
    if (!Object.hasOwn(this.#settings, name)) check('name', name, oneOf(...Object.keys(this.#settings)));
    return String(name);
  }

  async #follow(): Promise<void> {
    for await (const event of this.#watch) {
      if (event.type === 'reset') this.#all(event.kvs);
      else {
        const name = this.#store(event.key, event.type === 'put' ? event.kv : undefined);
        if (name !== undefined) this.#changed(name);
      }
      if (event.type === 'reset' && event.isNewHistory) for (const each of this.#resetObservers) callListener(each);
    }
  }

  #all(kvs: readonly KeyValue<Uint8Array>[]): void {
    this.#stored.clear();
    for (const kv of kvs) this.#store(kv.key, kv);
    for (const name of Object.keys(this.#settings)) this.#changed(name);
  }

  /** @returns the setting that the key belongs to */
  #store(key: string, kv: KeyValue<Uint8Array> | undefined): string | undefined {
    const name = this.#settingOf(key);
    // An import from Consul has an empty key for each folder.
    const isAbsent = kv === undefined || (name !== key && kv.value.length === 0 && /(?:^|\/)$/.test(key));
    if (name === undefined) {
      if (!isAbsent) this.#warnOfUnknown(key);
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

  #changed(name: string): void {
    const stored = this.#stored.get(name);
    const before = JSON.stringify(this.get(name));
    if (stored === undefined || stored.size === 0) this.#values.delete(name);
    else {
      try {
        this.#values.set(name, this.#decode(name, stored));
      } catch (cause) {
        const message = `${name} keeps its last value: ${cause instanceof Error ? cause.message : cause}`;
        const modRevision = [...stored.values()].reduce((latest, kv) => Math.max(latest, kv.modRevision), 0);
        return this.#onInvalid(new EtcdError('INVALID_VALUE', message, { key: name, modRevision, cause }));
      }
    }
    if (JSON.stringify(this.get(name)) === before) return;
    for (const observer of this.#observers) callListener(observer, name);
  }

  #decode(name: string, stored: ReadonlyMap<string, KeyValue<Uint8Array>>): unknown {
    const setting = this.#settings[name]!;
    const own = stored.get(name);
    if (own === undefined)
      return decodeFields(setting, new Map([...stored].map(([key, kv]) => [key.slice(name.length + 1), kv.value])));
    const key = this.#folder + name;
    if (stored.size > 1) warnOnce(WARNING, `the keys below ${key}/ are ignored until you delete the key ${key}`);
    return decodeSetting(setting, own.value);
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
  check('settings', settings, SETTINGS);
  checkOptions(options, OPTIONS);
  if (name.endsWith('/')) {
    warnOnce(
      WARNING,
      `only keys below ${name}/ are read: for those directly below ${name}, remove the slash from the name`,
    );
  }
  const space = client.namespace(`${name}/`);
  const page = await space.list({ prefix: '', as: 'bytes', signal: options.signal }).all();
  return new Configuration(space, `${name}/`, settings, page, options);
}

/** The error's own message may quote the value, which can be a secret. */
function warnOfInvalid(folder: string, { key, modRevision }: EtcdError): void {
  const problem = `${folder}${key} has an invalid value at revision ${modRevision}, so the setting keeps its last one`;
  warnOnce(WARNING, `${problem}: correct the value, or pass onInvalid to see the reason`);
}
