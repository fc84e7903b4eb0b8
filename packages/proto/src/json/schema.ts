import { ENUMS, MESSAGES, METHODS } from '../gen/schema.js';

export interface Field {
  readonly number: number;
  /** The name in the .proto file. */
  readonly name: string;
  /** Name of a scalar type, or full name of an enum or message. */
  readonly type: string;
  readonly isRepeated: boolean;
  /** Name of the oneof. At most one of its fields is set, and it is included even if it is zero. */
  readonly oneof: string | undefined;
}

export interface MessageSchema {
  readonly byNumber: ReadonlyMap<number, Field>;
  /** By both names: `range_end` and `rangeEnd`. */
  readonly byName: ReadonlyMap<string, Field>;
}

export interface EnumSchema {
  readonly names: ReadonlyMap<number, string>;
  readonly numbers: ReadonlyMap<string, number>;
}

const messages: Map<string, MessageSchema> = new Map();
const enums: Map<string, EnumSchema> = new Map();

/** Parsed on first use. Undefined if the type is not a message. */
export function messageSchema(type: string): MessageSchema | undefined {
  let schema = messages.get(type);
  if (schema !== undefined || MESSAGES[type] === undefined) return schema;
  const fields = MESSAGES[type].split(',').filter(Boolean).map(readField);
  schema = {
    byNumber: new Map(fields.map((field) => [field.number, field])),
    byName: new Map(fields.flatMap((field) => [field.name, camelCase(field.name)].map((name) => [name, field]))),
  };
  messages.set(type, schema);
  return schema;
}

/** Undefined if the type is not an enum. */
export function enumSchema(type: string): EnumSchema | undefined {
  let schema = enums.get(type);
  if (schema !== undefined || ENUMS[type] === undefined) return schema;
  const values = ENUMS[type].split(',').map((value) => value.split(' ') as [string, string]);
  schema = {
    names: new Map(values.map(([name, number]) => [Number(number), name])),
    numbers: new Map(values.map(([name, number]) => [name, Number(number)])),
  };
  enums.set(type, schema);
  return schema;
}

/** The request and response types of a method. @throws Error if it is unknown */
export function messagesOf(method: string): { readonly request: string; readonly response: string } {
  const found = METHODS[method];
  if (found === undefined) throw new Error(`no method ${method} has a form in JSON`);
  return { request: found[0], response: found[1] };
}

function readField(text: string): Field {
  const [number, name = '', type = '', oneof] = text.split(' ');
  const isRepeated = type.endsWith('*');
  return { number: Number(number), name, type: isRepeated ? type.slice(0, -1) : type, isRepeated, oneof };
}

function camelCase(name: string): string {
  return name.replace(/_(\w)/g, (_, letter: string) => letter.toUpperCase());
}
