import { execFileSync, spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { parseEnv } from 'node:util';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { type FileFormat, fromUtf8, readImportFile, TransferError } from '../src/index.js';

/* Generated files, valid and not: an import has the values of the format's own reader, or refuses the file. */

const FILES = Number(process.env['KONTIKI_FILES'] ?? 1500);

/** `null` if the file is refused. */
type Values = Readonly<Record<string, string>> | null;
type Reader = (files: readonly Buffer[], imported: readonly Values[]) => readonly Values[];

const hasJava = spawnSync('javac', ['-version']).status === 0;
const hasPython = spawnSync('python3', ['-c', 'import tomllib']).status === 0;

function run(program: string, script: string, args: readonly string[], lines: readonly string[]): readonly Values[] {
  const path = fileURLToPath(new URL(`readers/${script}`, import.meta.url));
  const options = { input: `${lines.join('\n')}\n`, encoding: 'utf8', maxBuffer: 2 ** 28 } as const;
  return execFileSync(program, [path, ...args], options)
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line) as Values);
}

const java: Reader = (files) =>
  run(
    'java',
    'ReadProperties.java',
    [],
    files.map((file) => file.toString('base64')),
  );
const python =
  (format: string): Reader =>
  (files, imported) =>
    run(
      'python3',
      'read.py',
      [format],
      files.map((file, i) => `${file.toString('base64')} ${JSON.stringify(imported[i])}`),
    );

async function compare(format: FileFormat, generated: fc.Arbitrary<string | Buffer>, reader: Reader): Promise<void> {
  const files = (await fc.sample(generated, { numRuns: FILES })).map((file) => Buffer.from(file));
  const imported: Values[] = [];
  for (const file of files) {
    const result = await readImportFile(file, { format }).catch((error: unknown) => {
      if (!(error instanceof TransferError)) throw error;
    });
    imported.push(
      result ? Object.fromEntries(result.entries.map(({ key, value }) => [fromUtf8(key), fromUtf8(value)])) : null,
    );
  }
  const expected = reader(files, imported);
  const results = files.map((file, i) => ({ file: file.toString(), imported: imported[i], expected: expected[i] }));
  const accepted = results.filter((each) => each.imported !== null);
  const text = (values: Values | undefined): string => JSON.stringify(values && Object.entries(values).sort());
  const different = accepted.filter((each) => text(each.imported) !== text(each.expected));
  expect(
    different
      .sort((a, b) => a.file.length - b.file.length)
      .slice(0, 5)
      .map((each) => JSON.stringify(each)),
  ).toEqual([]);
  // Refusing everything would pass too.
  expect(accepted.length).toBeGreaterThan(results.filter((each) => each.expected !== null).length / 4);
}

const one = (...parts: string[]): fc.Arbitrary<string> => fc.constantFrom(...parts);
const some = (part: fc.Arbitrary<string>, maxLength: number, separator = ''): fc.Arbitrary<string> =>
  fc.array(part, { maxLength }).map((parts) => parts.join(separator));
const sequence = (...parts: (fc.Arbitrary<string> | string)[]): fc.Arbitrary<string> =>
  fc.tuple(...parts.map((part) => (typeof part === 'string' ? fc.constant(part) : part))).map((all) => all.join(''));
const lines = (line: fc.Arbitrary<string>, end = one('\n', '\n', '\r\n')): fc.Arbitrary<string> =>
  sequence(some(sequence(line, end), 3), line, one('', '\n'));

const name = sequence(one(...'abcdEFG'), some(one(...'xyz_-1'), 2));
const space = one('', '', '', ' ', '  ', '\t');
const text = (...more: string[]): fc.Arbitrary<string> =>
  some(one(...'aabbn01  \t=:#;!,é名😀\xa0\u3000\u2028$%[]', ...more), 5);

it.skipIf(!hasJava)('.properties has the values of Java (needs a JDK)', async () => {
  const part = text(
    '\\',
    '\\\\',
    '\\n',
    '\\t',
    '\\u00fc',
    '\\u',
    '\\ ',
    '\\\n',
    '\\\r\n  ',
    '\f',
    '"',
    '\\ud83d\\ude00',
  );
  const pair = sequence(space, fc.oneof(name, part, one('__proto__')), space, one('=', ':', ' ', ''), space, part);
  const file = lines(fc.oneof(pair, pair, part), one('\n', '\r\n', '\r'));
  await compare('properties', file, java);
});

it('.env has the values of Node', async () => {
  const inner = text('\\n', '\\', '\n', '"', "'");
  const value = fc.oneof(text('\\', '"', "'"), ...['"', "'", '`'].map((quote) => sequence(quote, inner, quote)));
  const pair = sequence(space, one('', '', 'export '), name, space, '=', space, value, one('', '', ' ', ' # a'));
  const file = lines(fc.oneof({ arbitrary: pair, weight: 5 }, sequence(space, one('', '# a', '#b=1'))));
  // Without what releases of Node get wrong in different ways: tabs, indented comments, a space for a value, no last line
  // end, and `export` before an empty value.
  const misread = /(?<=^|\n) +(?=[#\r\n])|(?<==) +(?=[\r\n])|export (?=[^=]*= *[\r\n])/g;
  const agreed = file.map((each) => `${each.replaceAll('\t', ' ')}\n`.replace(misread, ''));
  // Node has no escaped quotes.
  const unescaped = agreed.filter((each) => !each.includes('\\"'));
  await compare('env', unescaped, (files) => files.map((each) => parseEnv(each.toString()) as Values));
});

it.skipIf(!hasPython)('INI has the values of configparser (needs Python 3.11)', async () => {
  const section = sequence(
    space,
    '[',
    fc.oneof(name, one('DEFAULT', 'a b', '__proto__', ' a')),
    ']',
    one('', '', ' ; a', ']'),
  );
  const pair = sequence(
    space,
    fc.oneof(name, one('a b', '__proto__')),
    space,
    one('=', ':'),
    space,
    text('"', '\\', '\x1c', '\x85'),
  );
  const line = fc.oneof(
    { arbitrary: pair, weight: 4 },
    section,
    sequence(space, one('', '# a', '; a')),
    sequence(' ', text()),
  );
  await compare('ini-python', sequence(one('[s]\n', '[DEFAULT]\n'), lines(line), '\n', lines(line)), python('ini'));
});

it.skipIf(!hasPython)('CSV has the values of csv (needs Python 3.11)', async () => {
  const quoted = sequence('"', text('""', '\n', '\r\n', '\r'), '"', one('', '', '', '', '', ' ', 'a'));
  const file = one(',', ';', '\t').chain((delimiter) => {
    const row = sequence(fc.oneof(name, name, quoted), delimiter, fc.oneof(text('"'), quoted));
    return sequence(
      `key${delimiter}value\n`,
      lines(fc.oneof({ arbitrary: row, weight: 6 }, one('', delimiter)), one('\n', '\r\n', '\r')),
    );
  });
  await compare('csv', file, python('csv'));
});

it.skipIf(!hasPython)('TOML has the values of tomllib (needs Python 3.11)', async () => {
  const key = fc.oneof(name, name, sequence(name, space, '.', name), one('"a.b"', "'#='", '__proto__', '1.2', 'true'));
  const basic = text('\\"', '\\\\', '\\n', '\\u00e9', '\\U0001F600', "'", '{');
  const scalar = fc.oneof(
    sequence('"', basic, '"'),
    sequence("'", text('\\', '"'), "'"),
    sequence('"""', one('', '\n', '\r\n', '\\\n  ', '"'), basic, one('', '\n', '\\\n', '"', '""'), '"""'),
    sequence("'''", one('', '\n', "'"), text('\\', '\r\n', '"'), one('', "'", "''"), "'''"),
    one('0', '-0', '+1', '1_000', '0xdead_BEEF', '0o755', '0b11', '9223372036854775807', '-9223372036854775808', '01'),
    one('1.10', '-0.0', '+1e3', '6.626_0e-34', '1E+06', 'inf', '-inf', '+nan', 'true', 'false', '1.', 'True'),
    sequence(
      one('1979-05-27', '2024-02-29', '2023-02-29', '2023-13-01'),
      one('', 'T07:32:00Z', ' 07:32:00.999999-07:00', 't24:00:00'),
    ),
    one('07:32:00', '00:32:00.5', '25:00:00', '07:61:00'),
  );
  const { value } = fc.letrec<{ value: string }>((tie) => ({
    value: fc.oneof(
      { maxDepth: 2 },
      { arbitrary: scalar, weight: 4 },
      sequence('[', one('', '\n', ' # "a\n'), some(tie('value'), 3, ', '), one('', '', ',\n'), ']'),
      // Without line ends between the braces, which only TOML 1.1 allows.
      sequence('{', some(sequence(key, '=', tie('value')), 2, ', '), '}'),
    ),
  }));
  const pair = sequence(space, key, space, '=', space, value, one('', '', " # it's"));
  const line = fc.oneof(
    { arbitrary: pair, weight: 4 },
    sequence('[', space, key, ']'),
    sequence('[[', one('a', 'a.x'), ']]'),
  );
  await compare('toml', lines(line), python('toml'));
});
