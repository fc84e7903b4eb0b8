/** Encodes a protobuf message in one of the many ways that a decoder accepts. It shares no code with the server. */

/** A string has one character for each byte, and a list is a message. */
export type Value = number | bigint | boolean | string | Message;
export type Message = readonly (readonly [number: number, value: Value])[];

/** Returns an integer from 0 to `limit - 1`. An encoding for which it always returns 0 is the usual one. */
export type Choose = (limit: number) => number;

const [VARINT, FIXED64, BYTES, START_GROUP, END_GROUP, FIXED32] = [0, 1, 2, 3, 4, 5];
const UNKNOWN = 77;

function varint(value: number | bigint | boolean, padding = 0): Buffer {
  const bytes: number[] = [];
  for (let rest = BigInt.asUintN(64, BigInt(value)); rest > 0n || bytes.length === 0; rest >>= 7n) {
    bytes.push(Number(rest & 0x7fn));
  }
  for (let i = 0; i < padding && bytes.length < 10; i++) bytes.push(0);
  return Buffer.from(bytes.map((byte, i) => (i < bytes.length - 1 ? byte | 0x80 : byte)));
}

const tag = (number: number | bigint, type: number): Buffer => varint((BigInt(number) << 3n) | BigInt(type));
const bytes = (...parts: (Buffer | number[])[]): Buffer => Buffer.concat(parts.map((part) => Buffer.from(part)));
const times = (count: number, part: Buffer): Buffer => Buffer.concat(Array(count).fill(part));

/** Every decoder skips these. */
const UNKNOWN_FIELDS = [
  bytes(tag(UNKNOWN, VARINT), varint(-1)),
  bytes(tag(UNKNOWN, BYTES), [2, 0x12, 0]),
  bytes(tag(UNKNOWN, FIXED64), Buffer.alloc(8)),
  bytes(tag(UNKNOWN, FIXED32), Buffer.alloc(4)),
  bytes(tag(UNKNOWN, START_GROUP), tag(2, BYTES), [0], tag(UNKNOWN, END_GROUP)),
];

/** Some decoders skip these, and others refuse the message. */
export const DISPUTED_FIELDS = {
  'a number beyond 64 bits': bytes(tag(UNKNOWN, VARINT), Buffer.alloc(9, 0xff), [0x7f]),
  'a tag beyond 32 bits': bytes(tag(2n ** 32n + BigInt(UNKNOWN), VARINT), [1]),
  'a group with the end of another': bytes(tag(UNKNOWN, START_GROUP), tag(UNKNOWN + 1, END_GROUP)),
  'deeply nested groups': bytes(times(600, tag(UNKNOWN, START_GROUP)), times(600, tag(UNKNOWN, END_GROUP))),
  'a field of another type': bytes(tag(1, FIXED32), Buffer.alloc(4)),
};

export function encode(message: Message, choose: Choose = () => 0): Buffer {
  const rarely = (oneIn: number): boolean => choose(oneIn) === oneIn - 1;
  const pick = (list: readonly Buffer[]): Buffer => list[choose(list.length)]!;
  const number = (value: number | bigint | boolean): Buffer => varint(value, rarely(12) ? 1 + choose(4) : 0);
  const field = (id: number, value: Value): Buffer => {
    if (typeof value !== 'string' && !Array.isArray(value))
      return bytes(number((id << 3) | VARINT), number(value as number));
    const content = typeof value === 'string' ? Buffer.from(value, 'latin1') : encode(value, choose);
    return bytes(number((id << 3) | BYTES), number(content.length), content);
  };
  // The occurrences of one field keep their order, because the last one wins.
  const groups = new Map<number, Buffer[]>();
  for (const [id, value] of message) {
    const group = groups.get(id) ?? [];
    groups.set(id, group);
    const isOverwritten = !Array.isArray(value) && message.filter(([other]) => other === id).length === 1 && rarely(12);
    if (isOverwritten) group.push(field(id, typeof value === 'string' ? 'c' : 1));
    if (value || isOverwritten || rarely(2)) group.push(field(id, value));
  }
  const parts = [...groups.values()].map((group) => bytes(...group));
  if (rarely(8)) parts.push(pick(UNKNOWN_FIELDS));
  if (rarely(60)) parts.push(pick(Object.values(DISPUTED_FIELDS)));
  if (rarely(4)) parts.push(...parts.splice(0, 1 + choose(3)).reverse());
  return bytes(...parts);
}

/** Takes the choices from a list, again and again. */
export function chooseFrom(choices: readonly number[]): Choose {
  let at = 0;
  return (limit) => (choices[at++ % choices.length] ?? 0) % limit;
}
