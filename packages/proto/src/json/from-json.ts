import { MAX_DEPTH } from '../wire/reader.js';
import { BinaryWriter } from '../wire/writer.js';
import { fromBase64 } from './base64.js';
import { integerDigits } from './integer.js';
import { JsonNumber, JsonObject, LargeJson } from './parse.js';
import { enumSchema, type Field, messageSchema } from './schema.js';
import { isNumeric } from './to-json.js';

/**
 * Encodes a message from JSON, with the rules of Go's `protojson`: field names as in .proto or in camel case, 64-bit numbers as
 * numbers or strings, enums as names or numbers. Unknown fields, unknown names of enum values and null are ignored.
 *
 * @param type full name, such as `etcdserverpb.PutRequest`
 * @param json the result of `JSON.parse`, or of {@link jsonValues}, which preserves all digits and detects duplicate fields
 * @throws Error with the path of the invalid field
 */
export function fromJson(type: string, json: unknown): Uint8Array {
  const writer = new BinaryWriter();
  writeMessage(type, json, writer, '', 1);
  return writer.finish();
}

function writeMessage(type: string, json: unknown, writer: BinaryWriter, path: string, depth: number): void {
  if (typeof json !== 'object' || json === null || isArray(json) || json instanceof JsonNumber) {
    throw unfit(path, json, 'an object');
  }
  if (depth > MAX_DEPTH) throw new Error(`messages nested deeper than ${MAX_DEPTH}`);
  const { byName } = messageSchema(type)!;
  const given = new Map<Field, unknown>();
  const oneofs = new Set<string>();
  const seen = new Set<Field>();
  for (const [name, value] of json instanceof JsonObject || json instanceof LargeJson
    ? json.entries
    : Object.entries(json)) {
    const field = byName.get(name);
    if (field === undefined) continue;
    if (seen.has(field)) throw new Error(`${path}${field.name} is there twice`);
    seen.add(field);
    if (value === null || isUnknownName(field, value)) continue;
    if (field.oneof !== undefined) {
      if (oneofs.has(field.oneof)) throw new Error(`${path}${field.name} is the second of ${field.oneof}`);
      oneofs.add(field.oneof);
    }
    given.set(field, value);
  }
  // In the order of field numbers, like other encoders.
  for (const [field, value] of [...given].sort(([a], [b]) => a.number - b.number)) {
    writeField(field, value, writer, path + field.name, depth);
  }
}

function writeField(field: Field, value: unknown, writer: BinaryWriter, path: string, depth: number): void {
  const isPackable = isNumeric(field.type);
  const delimited = (field.number << 3) | 2;
  if (!field.isRepeated) {
    writer.tag(isPackable ? field.number << 3 : delimited);
    return writeValue(field, value, writer, path, depth);
  }
  if (!isArray(value)) throw unfit(path, value, 'an array');
  let count = 0;
  for (const [, item] of value instanceof LargeJson ? value.entries : (value as unknown[]).entries()) {
    if (isUnknownName(field, item)) continue;
    if (!isPackable) writer.tag(delimited);
    else if (count === 0) writer.tag(delimited).fork();
    writeValue(field, item, writer, `${path}[${count++}]`, depth);
  }
  if (isPackable && count > 0) writer.join();
}

function isArray(value: unknown): boolean {
  return value instanceof LargeJson ? value.isArray : Array.isArray(value);
}

/** Stands for an unknown enum value, which a later version may define. */
function isUnknownName({ type }: Field, value: unknown): boolean {
  return typeof value === 'string' && enumSchema(type)?.numbers.has(value) === false;
}

function writeValue({ type }: Field, value: unknown, writer: BinaryWriter, path: string, depth: number): void {
  switch (type) {
    case 'bool':
      if (typeof value !== 'boolean') throw unfit(path, value, 'true or false');
      writer.bool(value);
      return;
    case 'bytes':
      writer.bytes(bytesOf(value, path));
      return;
    case 'string':
      if (typeof value !== 'string') throw unfit(path, value, 'a string');
      writer.string(value);
      return;
    case 'int32':
      writer.int32(Number(integerOf(value, path, -(2n ** 31n), 2n ** 31n)));
      return;
    case 'uint32':
      writer.uint32(Number(integerOf(value, path, 0n, 2n ** 32n)));
      return;
    case 'int64':
      writer.int64(integerOf(value, path, -(2n ** 63n), 2n ** 63n));
      return;
    case 'uint64':
      writer.uint64(integerOf(value, path, 0n, 2n ** 64n));
      return;
    default: {
      const values = enumSchema(type);
      if (values === undefined) {
        writer.fork();
        writeMessage(type, value, writer, `${path}.`, depth + 1);
        writer.join();
        return;
      }
      const number = typeof value === 'string' ? values.numbers.get(value) : value;
      if (typeof number !== 'number' && !(number instanceof JsonNumber)) {
        throw unfit(path, value, `one of ${[...values.numbers.keys()].join(', ')}`);
      }
      writer.int32(Number(integerOf(number, path, -(2n ** 31n), 2n ** 31n)));
    }
  }
}

function bytesOf(value: unknown, path: string): Uint8Array {
  if (typeof value !== 'string') throw unfit(path, value, 'base64');
  try {
    return fromBase64(value);
  } catch {
    throw unfit(path, value, 'base64');
  }
}

/** Parses an integer, `min` ≤ n < `end`. */
function integerOf(value: unknown, path: string, min: bigint, end: bigint): bigint {
  const text = value instanceof JsonNumber ? value.text : value;
  const digits = typeof text === 'number' || typeof text === 'string' ? integerDigits(String(text)) : undefined;
  if (digits !== undefined) {
    const integer = BigInt(digits);
    if (integer >= min && integer < end) return integer;
  }
  throw unfit(path, value, `an integer from ${min} to ${end - 1n}`);
}

const MAX_SHOWN = 40;

function unfit(path: string, value: unknown, wanted: string): Error {
  const shown = show(value);
  const short = shown.length > MAX_SHOWN ? `${shown.slice(0, MAX_SHOWN)}...` : shown;
  return new Error(`${path === '' ? 'the message' : path.replace(/\.$/, '')} must be ${wanted}, and not ${short}`);
}

function show(value: unknown): string {
  if (value instanceof JsonNumber) return value.text;
  if (isArray(value)) return '[...]';
  return value instanceof JsonObject || value instanceof LargeJson ? '{...}' : JSON.stringify(value);
}
