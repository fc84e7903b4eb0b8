/** The booleans of YAML 1.1, which etcd reads: `yes` and `on` are true. */
const BOOLEANS: ReadonlyMap<string, string> = new Map([
  ...['y', 'yes', 'on', 'true'].map((word) => [word, 'true'] as const),
  ...['n', 'no', 'off', 'false'].map((word) => [word, 'false'] as const),
]);

/** `010` is octal. `08` is a floating-point number in YAML. */
const INTEGER = /^[+-]?(?:0x[\da-f_]+|0o?[0-7_]*|0b[01_]+|[1-9][\d_]*)$/i;
const FLOAT = /^[+-]?(?:\d[\d_]*(?:\.\d*)?|\.\d+)(?:e[+-]?\d+)?$/i;

/** @returns `true` or `false`; the unchanged text if it is not a YAML boolean */
export function booleanFromYaml(text: string): string {
  return BOOLEANS.get(text.toLowerCase()) ?? text;
}

/** Converts integers in floating-point syntax: `8e9`, `10000.0`. Other texts are unchanged. */
export function integerFromYaml(text: string): string {
  if (INTEGER.test(text) || !FLOAT.test(text)) return text;
  const value = Number(text.replaceAll('_', ''));
  return Number.isInteger(value) && Math.abs(value) < 2 ** 64 ? String(BigInt(value)) : text;
}

/** A number without a unit is in nanoseconds, as in etcd's configuration file: `5000000000` becomes `5000000000ns`. */
export function durationFromYaml(text: string): string {
  const number = integerFromYaml(text).replaceAll('_', '');
  return /^[+-]?\d+$/.test(number) ? `${number}ns` : text;
}
