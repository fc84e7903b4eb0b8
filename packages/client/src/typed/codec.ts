import { check, isObject, type Kind } from '../arguments.js';
import { isKeyValue } from '../values/key-value.js';
import type { IfJsonChanges, JsonForm } from './json-form.js';
import { checkPreserved, explainLoss, jsonLosses } from './json-loss.js';
import { describeIssues, pathOf, resultOf, type StandardSchema, validate } from './standard-schema.js';

/** Encodes and decodes values. `In` can be put, `Out` is read; they differ if a schema converts values. */
export interface Codec<Out, In = Out> {
  /** The result must not change afterwards. Strings are stored as UTF-8. Throws if the value cannot be stored. */
  encode(value: In): Uint8Array | string;
  /** `bytes` is a view of a larger message: copy what you keep. Throws if the bytes are invalid. */
  decode(bytes: Uint8Array): Out;
  /** @internal */
  readonly isJson?: true;
}

/** Rejects invalid UTF-8, and keeps a byte order mark. */
const UTF8 = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

const KEY_VALUE =
  'it is a key-value with its revisions: pass its .value, as in { ...kv.value }, or { kv } to store all of it';

/** Strings, the default. Reading invalid UTF-8 fails. Bytes can be put, too. */
export const text: Codec<string, string | Uint8Array> = {
  encode: (value) => value,
  decode: (value) => UTF8.decode(value),
};

/** Bytes, each value in its own memory. Strings can be put, too. */
export const bytes: Codec<Uint8Array, string | Uint8Array> = {
  encode: (value) => value,
  decode: (value) => value.slice(),
};

/** No values: only keys and revisions are read, and servers omit the values. */
export const none: Codec<undefined, never> = {
  encode(): never {
    throw new TypeError('nothing can be put through the codec `none`');
  },
  decode: () => undefined,
};

/**
 * JSON. It refuses what it would destroy: a `Set`, a `Map`, bytes, `NaN` and `Infinity`.
 *
 * With a schema (zod, valibot, arktype: any Standard Schema), values are validated in both directions: a value
 * that is put must be valid input and is stored unchanged; a value that is read is the output of the schema, with its
 * defaults and conversions. A put fails if the schema would reject the stored JSON, as `z.date()` rejects a string.
 *
 * @example
 * json<{ port: number }>()                 // not validated
 * json<{ at: Date }>()                     // reads { at: string }
 * json(z.object({ port: z.number() }))     // validated
 */
export function json<In, Out>(schema: StandardSchema<In, Out>): Codec<Out, In>;
export function json<T>(...noArguments: IfJsonChanges<T>): Codec<JsonForm<T>, JsonForm<T, true>>;
export function json<T = unknown>(): Codec<T>;
export function json(schema?: StandardSchema): Codec<unknown> {
  if (schema !== undefined) check('schema', schema, SCHEMA);
  return {
    isJson: true,
    encode(value) {
      if (isKeyValue(value)) throw new TypeError(KEY_VALUE);
      if (schema !== undefined) validate(schema, value);
      const encoded = stringify(value);
      checkPreserved(value);
      if (schema !== undefined) checkReadable(schema, value, encoded);
      return encoded;
    },
    decode(value) {
      const parsed: unknown = JSON.parse(UTF8.decode(value));
      return schema === undefined ? parsed : validate(schema, parsed);
    },
  };
}

function stringify(value: unknown): string {
  let encoded: string | undefined;
  try {
    encoded = JSON.stringify(value);
  } catch (cause) {
    const loss = [...jsonLosses(value)].find(({ type }) => type === 'bigint');
    throw loss === undefined ? cause : new TypeError(explainLoss(loss), { cause });
  }
  if (encoded === undefined) throw new TypeError(`JSON has no ${typeof value}`);
  return encoded;
}

/** One unreadable value would fail every list and watch of its store. @throws TypeError */
function checkReadable(schema: StandardSchema, value: unknown, encoded: string): void {
  const { issues } = resultOf(schema, JSON.parse(encoded));
  if (issues === undefined) return;
  const rejected = new Set(issues.map((issue) => pathOf(issue).join('.')));
  const losses = [...jsonLosses(value)];
  const loss = losses.find(({ field }) => rejected.has(field)) ?? losses.at(-1);
  throw new TypeError(`it could not be read again (${describeIssues(issues)}). ${explainLoss(loss)}`);
}

/** Schemas may be functions with properties. */
export const SCHEMA: Kind = {
  description: 'a Standard Schema, as zod, valibot and arktype make them',
  accepts: (value) => typeof (value as Partial<StandardSchema> | null)?.['~standard']?.validate === 'function',
};

/** Codecs with a name, and their types. */
export interface BuiltInCodecs {
  readonly text: string;
  readonly bytes: Uint8Array;
  /** Not validated. Use `json<T>()` or `json(schema)` for a type. */
  readonly json: unknown;
  /** Keys only. */
  readonly none: undefined;
}

/** A codec, or the name of one. */
export type CodecOrName = keyof BuiltInCodecs | Codec<unknown, never>;

/** The type of values that are read with `as: A`. */
export type Decoded<A> = A extends keyof BuiltInCodecs
  ? BuiltInCodecs[A]
  : A extends Codec<infer Out, never>
    ? Out
    : never;

const NAMED: { readonly [Name in keyof BuiltInCodecs]: Codec<BuiltInCodecs[Name], never> } = {
  text,
  bytes,
  json: /* @__PURE__ */ json(),
  none,
};

const canRead = (value: unknown): boolean => isObject(value) && typeof value['decode'] === 'function';

/** The schemas of zod have methods named `encode` and `decode`, so they pass as codecs until they are used. */
export function schemaHint(codec: unknown): string | undefined {
  return SCHEMA.accepts(codec) ? 'A schema is no codec: pass json(schema)' : undefined;
}

export const CODEC: Kind = {
  hint: schemaHint,
  description: 'a codec: json(), text, bytes, or { encode, decode }',
  accepts: (value) => canRead(value) && typeof (value as Codec<unknown>).encode === 'function',
};

export const AS: Kind = {
  hint: schemaHint,
  description: `${Object.keys(NAMED)
    .map((name) => `'${name}'`)
    .join(', ')} or a codec`,
  accepts: (value) => (typeof value === 'string' ? Object.hasOwn(NAMED, value) : canRead(value)),
};

export function codecOf<A extends CodecOrName>(as: A): Codec<Decoded<A>, never> {
  const codec: Codec<unknown, never> = typeof as === 'string' ? NAMED[as as keyof BuiltInCodecs] : as;
  return codec as Codec<Decoded<A>, never>;
}
