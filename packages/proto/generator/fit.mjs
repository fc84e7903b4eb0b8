/**
 * The changes to the output of ts-proto that neither its options nor our reader and writer can make. Each one is either
 * required, or saves more than 5 % of a codec's time. The result is checked, so that changes of the generator
 * are detected here.
 *
 * @typedef {(text: string, file: string) => string} Patch
 */

/** These messages are written with all numeric fields including zeros, as etcd's members do. */
const ALWAYS_WRITTEN = new Set(['etcdserver.ts', 'raft.ts', 'snap.ts', 'wal.ts']);

/**
 * Messages with numbers that clients or operators choose. A limit, revision or quota beyond the range of exact numbers
 * is treated as a large number instead of an error.
 */
const CLAMPED = /(?:Request|^Compare|^LeaderKey|^StatusResponse)$/;

/** In the order in which they are applied. */
const PATCHES = {
  emptyBytes,
  rangeErrors,
  numbers,
  partialIds,
  zeros,
  strictDecoding,
  methodPaths,
  publicTypes,
};

/**
 * @param {string} file  the name in src/gen
 * @param {string} source  the output of ts-proto
 * @returns {string}
 */
export function fit(file, source) {
  const text = Object.values(PATCHES).reduce((before, patch) => patch(before, file), source);
  for (const left of LEFT_OVER) {
    const found = left.exec(text);
    if (found) throw new Error(`${file}: ts-proto wrote something unknown: ${found[0]}`);
  }
  return text;
}

/** For speed: every decoded message would allocate an array for each of its bytes fields. @type {Patch} */
function emptyBytes(text) {
  return text.replaceAll('new Uint8Array(0)', 'EMPTY');
}

/** Required: the writer checks numbers and throws `RangeError`. ts-proto would throw an `Error` first. @type {Patch} */
function rangeErrors(text) {
  return text.replaceAll(
    /\n *if \(BigInt\.as(?:Ui|I)ntN\(64, [^{]*\{\n *throw new globalThis\.Error\([^;]*\);\n *\}/g,
    '',
  );
}

/**
 * For speed: ts-proto writes a number through a bigint, and reads it through a bigint and a string. It also cannot
 * clamp a number, and ignores `jstype` when it writes the member of a oneof.
 *
 * @type {Patch}
 */
function numbers(source) {
  let text = source.replaceAll(/\.(u?int64)\(BigInt\(([^()]*)\)\)/g, '.$1Number($2)');
  for (const [, name] of text.matchAll(/\{ \$case: "(\w+)"; value: number \}/g)) {
    text = text.replaceAll(
      new RegExp(`(case "${name}":\\n *writer\\.uint32\\(\\d+\\)\\.u?int64)\\(`, 'g'),
      '$1Number(',
    );
  }
  return text
    .split(/(?=\nexport const \w+: MessageFns<)/)
    .map((part) => {
      const message = /^\nexport const (\w+): MessageFns</.exec(part)?.[1] ?? '';
      return part
        .replaceAll('longToNumber(reader.int64())', `reader.int64${CLAMPED.test(message) ? 'Clamped' : 'Number'}()`)
        .replaceAll('longToNumber(reader.uint64())', 'reader.uint64Number()');
    })
    .join('');
}

/** Required: `create` takes ids as they are. ts-proto would make an id of a number that has lost digits. @type {Patch} */
function partialIds(text) {
  return text
    .replaceAll(/\((object\.\w+) !== undefined && \1 !== null\)\s+\? BigInt\(\1\)\s+: 0n/g, '$1 ?? 0n')
    .replaceAll(/BigInt\((object(?:\.\w+\??)+\.value)\)/g, '$1')
    .replaceAll('.map((e) => BigInt(e))', '.map((e) => e)');
}

/** Required: the log and the messages between members have the bytes that etcd writes. @type {Patch} */
function zeros(text, file) {
  if (!ALWAYS_WRITTEN.has(file)) return text;
  const unlessZero = /\n {4}if \(message\.\w+ !== (?:0n?|false|"")\) \{\n {2}( {4}.*\n) {4}\}/g;
  return text.replaceAll(unlessZero, (_, line) => `\n${line.trimEnd()}`);
}

/**
 * Required: ts-proto lets a value reach beyond the end of its message, takes an invalid tag for that end, and cuts tags
 * and lengths to 32 bits. A reader cannot reject these, because it is told neither the end nor what a number is for.
 * ts-proto also allows only 100 levels, fewer than nested transactions need.
 *
 * @type {Patch}
 */
function strictDecoding(text) {
  return text
    .replaceAll(
      /\n {4}const previousRecursionDepth = [\s\S]*?\n {4}try \{\n {6}const end = .*\n([\s\S]*?)\n {4}\} finally \{\n.*\n {4}\}\n/g,
      (_, body) =>
        `\n    const outer = reader.enter(length);\n${body.replaceAll(/^ {2}/gm, '').replace('return message;', 'reader.leave(outer);\n    return message;')}\n`,
    )
    .replaceAll('while (reader.pos < end) {', 'while (reader.pos < reader.end) {')
    .replaceAll('const tag = reader.uint32();', 'const tag = reader.tag();')
    .replaceAll(/\n *if \(\(tag & 7\) === 4 \|\| tag === 0\) \{\n *break;\n *\}/g, '')
    .replaceAll('reader.skip(tag & 7);', 'reader.skip(tag);')
    .replaceAll('.decode(reader, reader.uint32())', '.decode(reader, reader.length())')
    .replaceAll(
      /( *)const end2 = reader\.uint32\(\) \+ reader\.pos;\n *while \(reader\.pos < end2\) \{\n([\s\S]*?)\n\1\}\n/g,
      '$1const field = reader.enter(reader.length());\n$1while (reader.pos < reader.end) {\n$2\n$1}\n$1reader.leave(field);\n',
    );
}

/** Required: `path` is public. The options of a method stay, because the types of nice-grpc need them. @type {Patch} */
function methodPaths(text) {
  return text
    .split(/(?=\nexport const \w+Definition = )/)
    .map((part) => {
      const service = /fullName: "(.*)"/.exec(part)?.[1];
      return part.replaceAll(
        /name: "(\w+)",\n([^{}]*?)options: \{\},/g,
        `name: "$1",\n$2path: "/${service}/$1",\n      options: {},`,
      );
    })
    .join('');
}

/**
 * Required: the public types are those of `message.ts` and `wire/`. ts-proto names its own reader and writer, and
 * repeats the common types at the end of every file.
 *
 * @type {Patch}
 */
function publicTypes(text, file) {
  const common = text.indexOf('\ntype Builtin = ');
  if (common < 0) throw new Error(`${file}: no common types at the end`);
  const imports = [
    `import { type DeepPartial, ${text.includes('EMPTY') ? 'EMPTY, ' : ''}type MessageFns } from "../message.js";`,
    'import { BinaryReader } from "../wire/reader.js";',
    'import { BinaryWriter } from "../wire/writer.js";',
  ];
  return text
    .slice(0, common)
    .replaceAll(/\nexport namespace \w+ \{\n(?: {2}export type .*\n)+\}\n/g, '')
    .replace('import { BinaryReader, BinaryWriter } from "@bufbuild/protobuf/wire";', imports.join('\n'));
}

/** Patterns that must not remain in the result. */
const LEFT_OVER = [
  /@bufbuild.*/,
  /globalThis.*/,
  /.*BigInt\(.*/,
  /.*longToNumber.*/,
  /.* as any\)\._.*/,
  /namespace .*/,
  /new Uint8Array.*/,
  /.*tag & 7.*/,
  /.*\bend2?\b;.*/,
  /responseStream: \w+,\n\s*options.*/,
  /finally.*/,
];
