import { BinaryReader } from '../wire/reader.js';
import { enumSchema, type Field, messageSchema } from './schema.js';

/** A message in JSON. */
export interface JsonMessage {
  readonly [name: string]: JsonValue;
}

export type JsonValue = string | number | boolean | JsonMessage | readonly JsonValue[];

const LENGTH_DELIMITED = 2;

/**
 * Converts an encoded message to JSON in etcd's format: field names as in .proto, 64-bit numbers as strings, bytes in base64, enums
 * by name, without default values.
 *
 * @param type full name, such as `etcdserverpb.PutRequest`
 * @throws Error if the bytes are invalid
 */
export function toJson(type: string, message: Uint8Array): JsonMessage {
  const reader = new BinaryReader(message);
  const outer = reader.enter();
  const json = readMessage(type, reader);
  reader.leave(outer);
  return json;
}

function readMessage(type: string, reader: BinaryReader): JsonMessage {
  const { byNumber } = messageSchema(type)!;
  const json: Record<string, JsonValue> = {};
  while (reader.pos < reader.end) {
    const tag = reader.tag();
    const field = byNumber.get(tag >>> 3);
    if (field === undefined) reader.skip(tag);
    else if (field.isRepeated) {
      const values = (json[field.name] ??= []) as JsonValue[];
      if ((tag & 7) === LENGTH_DELIMITED && isNumeric(field.type)) readPacked(field, reader, values);
      else values.push(readValue(field, tag, reader));
    } else {
      const value = readValue(field, tag, reader);
      if (field.oneof !== undefined) {
        for (const other of byNumber.values()) if (other.oneof === field.oneof) delete json[other.name];
      }
      if (field.oneof !== undefined || !isZero(field.type, value)) json[field.name] = value;
    }
  }
  return json;
}

function readPacked(field: Field, reader: BinaryReader, values: JsonValue[]): void {
  const outer = reader.enter(reader.length());
  while (reader.pos < reader.end) values.push(readValue(field, 0, reader));
  reader.leave(outer);
}

function readValue({ type }: Field, tag: number, reader: BinaryReader): JsonValue {
  if (((tag & 7) === LENGTH_DELIMITED) === isNumeric(type)) throw reader.refused(tag);
  switch (type) {
    case 'bool':
      return reader.bool();
    case 'bytes':
      return reader.bytes().toBase64();
    case 'int32':
      return reader.int32();
    case 'int64':
      return String(reader.int64());
    case 'string':
      return reader.string();
    case 'uint32':
      return reader.uint32();
    case 'uint64':
      return String(reader.uint64());
    default: {
      const values = enumSchema(type);
      if (values !== undefined) {
        const number = reader.int32();
        return values.names.get(number) ?? number;
      }
      const outer = reader.enter(reader.length());
      const json = readMessage(type, reader);
      reader.leave(outer);
      return json;
    }
  }
}

/** Whether values of the type are varints, which can be packed. */
export function isNumeric(type: string): boolean {
  return type !== 'bytes' && type !== 'string' && messageSchema(type) === undefined;
}

function isZero(type: string, value: JsonValue): boolean {
  return value === 0 || value === false || value === '' || value === '0' || value === enumSchema(type)?.names.get(0);
}
