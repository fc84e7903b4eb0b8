/** A part of a value that comes back from JSON as something else. */
export interface JsonLoss {
  /** Such as `user.seen`. */
  readonly field: string;
  /** The name of its class, `bigint`, or a number that is not finite. */
  readonly type: string;
}

const V8_TYPES = /^(?:Date|Set|Map|RegExp|Buffer|\w+Array|bigint|NaN|-?Infinity)$/;
const V8_CODEC = '{ encode: v8.serialize, decode: (bytes) => v8.deserialize(Buffer.from(bytes)) }';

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
