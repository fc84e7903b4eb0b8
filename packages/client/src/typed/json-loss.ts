/** A part of a value that comes back from JSON as something else. */
export interface JsonLoss {
  /** Such as `user.seen`. */
  readonly field: string;
  /** The name of its class, `bigint`, or a number that is not finite. */
  readonly type: string;
}

const V8_TYPES = /^(?:Date|Set|Map|RegExp|Buffer|\w+Array|bigint|NaN|-?Infinity)$/;
const V8_CODEC = '{ encode: v8.serialize, decode: (bytes) => v8.deserialize(Buffer.from(bytes)) }';

const CONTENT_IS_LOST = /^\[object (?:(?:Weak)?(?:Set|Map)|(?:Shared)?ArrayBuffer|RegExp|Promise|Error|Blob)\]$/;
/** Other built-in objects, such as iterators, have content that is in none of their properties. */
const MAY_BE_EMPTY = /^\[object (?:Object|Number|String|Boolean)\]$/;

/** @throws TypeError if the content of a part of the value cannot be recovered from its JSON text */
export function checkPreserved(value: unknown): void {
  const found = destroyedPart(value);
  if (found === undefined) return;
  throw new TypeError(explainLoss({ field: found.path.join('.') || 'the value', type: found.type }));
}

/** The value has no cycles, because `JSON.stringify` has accepted it. */
function destroyedPart(value: unknown, isConverted = false): { path: string[]; type: string } | undefined {
  if (typeof value === 'number') return Number.isFinite(value) ? undefined : { path: [], type: String(value) };
  if (typeof value !== 'object' || value === null) return undefined;
  const isArray = Array.isArray(value);
  const tag =
    isArray || Object.getPrototypeOf(value) === Object.prototype ? undefined : Object.prototype.toString.call(value);
  if (tag !== undefined && ArrayBuffer.isView(value)) return { path: [], type: value.constructor.name };
  if (tag === '[object Date]' && Number.isNaN(Number(value))) return { path: [], type: 'Invalid Date' };
  const { toJSON } = value as { readonly toJSON?: unknown };
  if (typeof toJSON === 'function' && !isConverted) return destroyedPart(toJSON.call(value), true);
  const isLost =
    tag !== undefined && (CONTENT_IS_LOST.test(tag) || (!MAY_BE_EMPTY.test(tag) && Object.keys(value).length === 0));
  if (isLost) return { path: [], type: tag.slice('[object '.length, -1) };
  // By position and without a path, because every put runs this.
  const parts: readonly unknown[] = isArray ? value : Object.values(value);
  for (let at = 0; at < parts.length; at++) {
    const found = typeof parts[at] === 'string' ? undefined : destroyedPart(parts[at]);
    if (found !== undefined) return { ...found, path: [isArray ? `${at}` : Object.keys(value)[at]!, ...found.path] };
  }
  return undefined;
}

/** Finds the parts of a value that JSON has no type for. */
export function* jsonLosses(
  value: unknown,
  path: readonly string[] = [],
  seen: Set<unknown> = new Set(),
): Generator<JsonLoss, void, undefined> {
  const type = lostTypeOf(value);
  if (type !== undefined) yield { field: path.join('.') || 'the value', type };
  if (typeof value !== 'object' || value === null || seen.has(value)) return;
  if ('toJSON' in value || ArrayBuffer.isView(value)) return;
  seen.add(value);
  for (const [name, part] of Object.entries(value)) yield* jsonLosses(part, [...path, name], seen);
}

/** Names the field, and a codec that can store it. */
export function explainLoss(loss: JsonLoss | undefined): string {
  const ownCodec = 'Use a schema that accepts the JSON form, or a codec { encode, decode } that converts it';
  if (loss === undefined) return ownCodec;
  const problem = `JSON does not preserve ${loss.field} (${loss.type})`;
  if (loss.type === 'Promise') return `${problem}. Await it first`;
  if (!V8_TYPES.test(loss.type)) return `${problem}. ${ownCodec}`;
  const schema = loss.type === 'Date' ? 'a schema that converts the string, such as z.coerce.date()' : 'a JSON type';
  return `${problem}. Use ${schema}, or for a new store the codec ${V8_CODEC}`;
}

function lostTypeOf(value: unknown): string | undefined {
  if (typeof value === 'bigint') return 'bigint';
  if (typeof value === 'number') return Number.isFinite(value) ? undefined : String(value);
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return undefined;
  const name: string | undefined = Object.getPrototypeOf(value)?.constructor?.name;
  return name === 'Object' ? undefined : name;
}
