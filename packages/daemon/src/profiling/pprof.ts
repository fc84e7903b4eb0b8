import { BinaryWriter } from '@kontiki/proto';

/** A function in a profile of V8. */
export interface CallFrame {
  readonly functionName: string;
  readonly url: string;
  /** From 0; below 0 if it is unknown. */
  readonly lineNumber: number;
}

/** What was measured in one function, and the functions that had called it, the innermost first. */
export interface StackSample {
  readonly stack: readonly CallFrame[];
  /** One for each value type. */
  readonly values: readonly number[];
}

export interface Profile {
  /** `samples/count`, `cpu/nanoseconds`. */
  readonly valueTypes: readonly string[];
  readonly samples: readonly StackSample[];
  readonly durationMs: number;
}

/** Encodes a profile for `go tool pprof`. Field numbers are those of its `profile.proto`. */
export function encodePprof({ valueTypes, samples, durationMs }: Profile): Uint8Array {
  const writer = new BinaryWriter();
  const strings = new Numbers(['']);
  const functions = new Map<string, { readonly id: number; readonly frame: CallFrame }>();
  const idOf = (frame: CallFrame): number => {
    const key = `${frame.functionName} ${frame.url} ${frame.lineNumber}`;
    const known = functions.get(key);
    if (known !== undefined) return known.id;
    const id = functions.size + 1;
    functions.set(key, { id, frame });
    return id;
  };
  for (const type of valueTypes) {
    const [name = '', unit = ''] = type.split('/');
    writer.tag(bytes(1)).fork().tag(number(1)).uint32(strings.of(name));
    writer.tag(number(2)).uint32(strings.of(unit)).join();
  }
  for (const { stack, values } of samples) {
    writer.tag(bytes(2)).fork();
    for (const frame of stack) writer.tag(number(1)).uint32(idOf(frame));
    for (const value of values) writer.tag(number(2)).uint64Number(value);
    writer.join();
  }
  // Each function is one place in the code, because V8 measures functions.
  for (const { id, frame } of functions.values()) {
    const line = Math.max(0, frame.lineNumber + 1);
    writer.tag(bytes(4)).fork().tag(number(1)).uint32(id);
    writer.tag(bytes(4)).fork().tag(number(1)).uint32(id).tag(number(2)).uint32(line).join().join();
    writer.tag(bytes(5)).fork().tag(number(1)).uint32(id);
    writer.tag(number(2)).uint32(strings.of(frame.functionName === '' ? '(anonymous)' : frame.functionName));
    writer.tag(number(4)).uint32(strings.of(frame.url)).tag(number(5)).uint32(line).join();
  }
  for (const text of strings.texts) writer.tag(bytes(6)).string(text);
  return writer
    .tag(number(10))
    .uint64Number(Math.round(durationMs * 1e6))
    .finish();
}

/** Numbers texts in the order of their first use. */
class Numbers {
  readonly #numbers: Map<string, number>;

  constructor(first: readonly string[]) {
    this.#numbers = new Map(first.map((text, i) => [text, i]));
  }

  get texts(): Iterable<string> {
    return this.#numbers.keys();
  }

  of(text: string): number {
    const known = this.#numbers.get(text);
    if (known !== undefined) return known;
    this.#numbers.set(text, this.#numbers.size);
    return this.#numbers.size - 1;
  }
}

function number(field: number): number {
  return field << 3;
}

function bytes(field: number): number {
  return (field << 3) | 2;
}
