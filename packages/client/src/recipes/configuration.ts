import type { AsyncClosable } from '@kontiki/std';
import { CALLBACK, check, checkOptions, isObject, type Kind, type KindsOf, oneOf, SIGNAL } from '../arguments.js';
import type { RequestOptions } from '../call-executor.js';
import { callListener } from '../call-listener.js';
import { EtcdError } from '../errors.js';
import type { KeyValue } from '../key-value.js';
import type { Namespace } from '../kv/namespace.js';
import { type Codec, json } from '../typed/codec.js';
import type { StandardResult, StandardSchema } from '../typed/standard-schema.js';
import type { ResetEvent, Watch } from '../watch/watch.js';
import type { KeyEvent } from '../wire/watch-response.js';
import { checkNamed } from './named.js';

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
  /** Called for a stored value that is invalid. The last valid one stays in effect. */
  readonly onInvalid?: ((error: EtcdError) => void) | undefined;
  /** Closes the configuration. */
  readonly signal?: AbortSignal | undefined;
}

const SETTINGS: Kind = {
  description: 'an object with { default } for each setting',
  accepts: (value) => isObject(value) && Object.values(value).every((each) => isObject(each) && 'default' in each),
};
const OPTIONS: KindsOf<ConfigurationOptions> = { onInvalid: CALLBACK, signal: SIGNAL };

/** Settings that can be changed at runtime. Each is stored as JSON in its own key. */
export class Configuration<S extends Settings> implements AsyncClosable {
  readonly #space: Namespace;
  readonly #settings: S;
  #onInvalid: (error: EtcdError) => void;
  readonly #values: Map<string, unknown> = new Map();
  readonly #observers: Set<(name: keyof S) => void> = new Set();
  readonly #resetObservers: Set<() => void> = new Set();
  readonly #watch: Watch<KeyEvent<Uint8Array> | ResetEvent<Uint8Array>>;

  /** @internal */
  constructor(
    space: Namespace,
    settings: S,
    page: { readonly revision: number; readonly kvs: readonly KeyValue<Uint8Array>[] },
    { onInvalid = () => undefined, signal }: ConfigurationOptions,
  ) {
    this.#space = space;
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
      else this.#changed(event.key, event.type === 'put' ? event.kv : undefined);
      if (event.type === 'reset' && event.isNewHistory) for (const each of this.#resetObservers) callListener(each);
    }
  }

  #all(kvs: readonly KeyValue<Uint8Array>[]): void {
    const found = new Map(kvs.map((kv) => [kv.key, kv]));
    for (const name of Object.keys(this.#settings)) this.#changed(name, found.get(name));
  }

  #changed(name: string, kv: KeyValue<Uint8Array> | undefined): void {
    const setting = Object.hasOwn(this.#settings, name) ? this.#settings[name] : undefined;
    if (setting === undefined) return;
    const before = JSON.stringify(this.get(name));
    if (kv === undefined) this.#values.delete(name);
    else {
      try {
        this.#values.set(name, codecOf(setting).decode(kv.value));
      } catch (cause) {
        const message = `${name} keeps its last value: ${cause instanceof Error ? cause.message : cause}`;
        const { modRevision } = kv;
        return this.#onInvalid(new EtcdError('INVALID_VALUE', message, { key: name, modRevision, cause }));
      }
    }
    if (JSON.stringify(this.get(name)) === before) return;
    for (const observer of this.#observers) callListener(observer, name);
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
  const space = client.namespace(`${name}/`);
  const page = await space.list({ prefix: '', as: 'bytes', signal: options.signal }).all();
  return new Configuration(space, settings, page, options);
}

function codecOf({ schema, default: like }: Setting<unknown>): Codec<unknown> {
  if (schema !== undefined) return json(schema);
  const type = typeOf(like);
  const validate = (value: unknown): StandardResult<unknown> =>
    like === undefined || like === null || typeOf(value) === type
      ? { value }
      : { issues: [{ message: `it is no ${type}` }] };
  return json({ '~standard': { version: 1, vendor: 'kontiki', validate } });
}

/** Like `typeof`, which does not tell `null` and arrays from other objects. */
function typeOf(value: unknown): string {
  if (value === null) return 'null';
  return Array.isArray(value) ? 'array' : typeof value;
}
