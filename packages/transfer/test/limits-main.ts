// Imports files that are past a limit, and prints for each its name, the code of the refusal and the milliseconds: those
// that passed, and those of the processors.
//
//   node --max-old-space-size=256 --conditions=@kontiki/source --import tsx packages/transfer/test/limits-main.ts

import { type FileFormat, readImportFile, type TransferError } from '../src/index.js';

const MiB = 2 ** 20;
/** Outside the heap, as a file that has been read is. */
const repeated = (part: string, count: number, before = '', after = ''): Buffer =>
  Buffer.concat([Buffer.from(before), Buffer.alloc(part.length * count, part), Buffer.from(after)]);
const numbered = (count: number, line: (i: number) => string): string =>
  Array.from({ length: count }, (_, i) => line(i)).join('');
const LONG = 'k'.repeat(100_000);

const FILES: readonly (readonly [FileFormat, string, () => Buffer | string])[] = [
  ['json', 'size', () => Buffer.alloc(256 * MiB + 1)],
  ['json', 'depth', () => repeated('[', MiB)],
  ['json', 'keys', () => repeated('"a":1,', 1_000_001, '{', '}')],
  [
    'json',
    'keys of an export',
    () => repeated('{"key":"a","value":"b"},', 1_000_001, '{"kontiki-export":1,"keys":[', ']}'),
  ],
  ['json', 'values', () => repeated('1,', 8_000_001, '{"a":[', ']}')],
  ['json', 'long parent', () => `{"${LONG}":{${numbered(50_000, (i) => `"${i}":{"a":1},`)}}}`],
  ['yaml', 'size', () => repeated('a: 1\n', 40 * MiB)],
  ['yaml', 'depth of brackets', () => repeated('[', MiB, 'a: ')],
  ['yaml', 'depth of dashes', () => repeated('- ', MiB)],
  ['yaml', 'depth of indentation', () => numbered(2000, (i) => `${' '.repeat(i)}a:\n`)],
  ['yaml', 'depth of colons', () => repeated('a: ', 300_000)],
  ['yaml', 'dense values', () => repeated('1,', 3 * MiB, 'a: [', ']')],
  ['yaml', 'dense brackets', () => repeated(`${'['.repeat(98)}${']'.repeat(98)},`, 5000, 'a: [', ']')],
  ['yaml', 'dense dashes', () => repeated(`${'- '.repeat(98)}1\n`, 5000, 'a:\n')],
  ['yaml', 'dense line ends', () => repeated('\n', 4 * MiB, 'a: 1')],
  ['yaml', 'mistakes', () => repeated(',', 100_000, 'a: [', ']')],
  ['yaml', 'aliases', () => `a0: &a0 1\n${numbered(40, (i) => `a${i + 1}: &a${i + 1} {a: *a${i}, b: *a${i}}\n`)}`],
  [
    'yaml',
    'merges',
    () => `a: &a {${numbered(5000, (i) => `k${i}: 1,`)}}\n${numbered(5000, (i) => `b${i}: {<<: *a}\n`)}`,
  ],
  ['yaml', 'long parent', () => `? ${LONG}\n:\n${numbered(5000, (i) => `  k${i}: 1\n`)}`],
  ['toml', 'depth of brackets', () => repeated('[', MiB, 'a = ')],
  ['toml', 'depth of dots', () => repeated('a.', MiB, '', 'a = 1')],
  ['toml', 'parts', () => repeated('1,', 3 * MiB, 'a = [', ']')],
  ['toml', 'number', () => repeated('f', 4 * MiB, 'a = 0x')],
  ['toml', 'long parent', () => `[${LONG}]\n${numbered(20_000, (i) => `k${i} = 1\n`)}`],
  ['ini', 'long parent', () => `[${LONG}]\n${numbered(50_000, (i) => `k${i} = 1\n`)}`],
  [
    'ini',
    'defaults',
    () => `[DEFAULT]\n${numbered(20_000, (i) => `k${i} = 1\n`)}${numbered(20_000, (i) => `[s${i}]\n`)}`,
  ],
  ['toml', 'escapes', () => repeated('\\n', 3 * MiB, 'a = "', '"')],
  ['properties', 'escapes', () => repeated('\\n', 3 * MiB, 'a = ')],
  ['csv', 'parts', () => repeated(',', 7 * MiB, 'key,value\n')],
  ...(['env', 'properties', 'toml', 'ini', 'csv'] as const).flatMap((format) => [
    [format, 'size', () => Buffer.alloc(8 * MiB + 1)] as const,
    [format, 'lines', () => repeated('a\r', 4 * MiB)] as const,
  ]),
];

for (const [format, name, create] of FILES) {
  const file = create();
  const bytes = typeof file === 'string' ? Buffer.from(file) : file;
  const [start, usage] = [performance.now(), process.cpuUsage()];
  const code = await readImportFile(bytes, { format }).then(
    () => 'accepted',
    (error: TransferError) => error.code ?? error.message,
  );
  const { user, system } = process.cpuUsage(usage);
  console.log(
    `${format}, ${name}\t${code}\t${Math.round(performance.now() - start)}\t${Math.round((user + system) / 1000)}`,
  );
}
