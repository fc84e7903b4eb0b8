import { describe, expect, it } from 'vitest';
import type { ServerOptions } from './options.js';
import { type CommandLineOutcome, parseCommandLine } from './parse.js';

const read = (content: string | Uint8Array): CommandLineOutcome =>
  parseCommandLine(['--config-file=c.yml'], {}, () => content);

function options(content: string | Uint8Array): ServerOptions {
  const outcome = read(content);
  if (outcome.kind !== 'run') throw new Error(JSON.stringify(outcome));
  return outcome.options;
}

const message = (content: string): string => {
  const outcome = read(content);
  return outcome.kind === 'fail' ? outcome.message : `not a failure: ${outcome.kind}`;
};

describe('a configuration file', () => {
  const lines = ['name: m1', 'snapshot-count: 7', 'data-dir: /d  ', 'client-transport-security:', '  auto-tls: yes'];
  const text = lines.join('\n');

  it.each<[string, string | Uint8Array]>([
    ['in UTF-16', Buffer.from(`\ufeff${text}`, 'utf16le')],
    ['with CRLF', text.replaceAll('\n', '\r\n')],
    ['with CR alone', text.replaceAll('\n', '\r')],
    ['with non-breaking spaces', text.replaceAll(' ', '\u00a0')],
    ['between document marks', `---\n${text}\n...\n`],
    [
      'in JSON with tabs',
      JSON.stringify(
        { name: 'm1', 'snapshot-count': 7, 'data-dir': '/d', 'client-transport-security': { 'auto-tls': true } },
        null,
        '\t',
      ),
    ],
    ['with keys in snake case', text.replaceAll('-', '_')],
    ['with keys in camel case', text.replace(/-(.)/g, (_, letter: string) => letter.toUpperCase())],
    ['with keys in capitals', text.replace(/^ *[a-z-]+/gm, (key) => key.toUpperCase())],
    [
      'with keys like variables',
      text.replace(/^[a-z-]+(?=: \S)/gm, (key) => `ETCD_${key.toUpperCase().replaceAll('-', '_')}`),
    ],
    ['with a key twice, the same', `${text}\nname: m1`],
    ['with anchors', `x: &a [m1]\nname: *a\n${lines.slice(1).join('\n')}`],
    ['with merged maps', `x: &a {name: m1, data-dir: /x}\n<<: *a\n${lines.slice(1).join('\n')}`],
  ])('is the same %s', (_, content) => {
    expect(options(content)).toEqual(options(text));
  });

  it('accepts values in all common syntaxes', () => {
    const given = options(
      [
        'pre-vote: off',
        'strict-reconfig-check: No',
        'quota-backend-bytes: 8e9',
        'snapshot-count: 10000.0',
        'max-wals: "3"',
        'auto-compaction-retention: 2.0',
        'warning-apply-duration: 1e9',
        'log-level: Warning',
        'log-format: Console',
        'initial-cluster-state: ""',
        'cipher-suites: []',
        'feature-gates: {CompactHashCheck: yes, AllBeta: false}',
      ].join('\n'),
    );
    expect(given).toMatchObject({
      member: { preVote: false, snapshotEveryEntries: 10_000, maxWalFiles: 3 },
      clustering: { strictReconfigCheck: false, initialClusterState: 'new' },
      limits: { quotaBackendBytes: 8_000_000_000 },
      compaction: { policy: { mode: 'periodic', periodMs: 7_200_000 } },
      tuning: { warningApplyDurationMs: 1000, compactHashCheck: true },
      logging: { level: 'warn', format: 'console' },
    });
  });

  it('can list the initial members on separate lines', () => {
    const { initialCluster } = options('initial-cluster: |\n  a=http://a:1,\n  b=http://b:1\n').clustering;
    expect(initialCluster.split('\n')).toEqual(['a=http://a:1,', 'b=http://b:1']);
  });

  it('causes warnings about keys in another spelling', () => {
    expect(read('data_dir: /d\nclientTransportSecurity: {clientCertAuth: no}')).toMatchObject({
      kind: 'run',
      warnings: [
        { fields: { key: 'data_dir', flag: 'data-dir', at: 'c.yml:1' } },
        { fields: { key: 'clientTransportSecurity', flag: 'client-transport-security', at: 'c.yml:2' } },
        { fields: { key: 'clientCertAuth', flag: 'client-cert-auth', at: 'c.yml:2' } },
      ],
    });
  });

  it('causes warnings about durations in nanoseconds that are probably mistakes', () => {
    expect(read('watch-progress-notify-interval: 5')).toMatchObject({
      kind: 'run',
      warnings: [{ message: 'a duration without a unit counts nanoseconds', fields: { value: '5ns' } }],
    });
  });

  it('causes a warning about a size of the history without a retention', () => {
    const size = 'auto-compaction-min-bytes: 64MiB';
    expect(read(size)).toMatchObject({
      warnings: [{ message: expect.stringContaining('set --auto-compaction-retention') }],
    });
    expect(read(`${size}\nauto-compaction-retention: 1h`)).toMatchObject({ warnings: [] });
  });

  it('is its first document, with a warning about the others', () => {
    expect(read('name: m1\n---\nname: m2\n--- {\n')).toMatchObject({
      kind: 'run',
      options: { member: { name: 'm1' } },
      warnings: [
        { message: 'only the first document of the configuration file is used', fields: { ignored: 'c.yml:2' } },
      ],
    });
    expect(message('name: {\n---\nname: m2')).toContain('c.yml:');
  });

  it('can omit the advertised URLs, with a warning', () => {
    expect(read('listen-client-urls: http://127.0.0.1:1')).toMatchObject({
      kind: 'run',
      warnings: [{ fields: { urls: 'http://localhost:2379' } }],
    });
  });

  it.each([
    ['data_dri: x', 'c.yml:1: unknown key "data_dri" (did you mean data-dir?)'],
    ['name: a\n\tmax-wals: 5', 'c.yml:2: Tabs are not allowed as indentation (use spaces)'],
    ['cors: *', 'c.yml:1: Alias cannot be an empty string (an asterisk needs quotes: "*")'],
    ['name: m1\ndata-dir:/d\nmax-wals: 5', 'c.yml:2: expected "key: value", with a space behind the colon'],
    ['max-wals: 5\n"name" "m1"', 'c.yml:2: expected "key: value", with a space behind the colon'],
    ['name: m1\n data-dir: /d', 'c.yml:2: this line is indented further than the one before'],
    ['name: m1\ndata-dir: C:\\d: x', 'c.yml:2: a value that contains ": " needs quotes'],
    ["data-dir: /d\nname: 'm1\nmax-wals: 5", 'c.yml:2: the quote that begins here has no end'],
    ['data-dir: "C:\\data"', 'Invalid escape sequence \\d (a value with backslashes needs single quotes, or none)'],
    ['name: %NAME%', 'c.yml:1: a value that begins with % needs quotes'],
    ["name: 'it's'", 'c.yml:1: there is text behind the end of a value: quotes must enclose all of it'],
    ['[etcd]\nname: m1', 'c.yml: expected keys and values in YAML, such as "name: m1"'],
    ['```yaml\nname: m1\n```', 'c.yml: remove the Markdown fence, the lines that begin with ```'],
    ['data-dir: \u201c/d\u201d', 'its typographic quotes are part of the value: use plain quotes, or none'],
    ['election-timeout: 1000ms', 'expected a whole number of at least 0, without a unit'],
    ['ETCD_NAME=m1\nETCD_DATA_DIR=/d', 'this is an environment file: load its variables instead'],
    ['x: &a {<<: *a}\n<<: *a\nname: {a: 1}', 'c.yml:1: the alias *a is part of its own value'],
  ])('%j is refused with the way out', (content, expected) => {
    expect(message(content)).toContain(expected);
  });

  it('is rejected if its encoding is unknown', () => {
    expect(read(Buffer.from('name: b\xfccher', 'latin1'))).toEqual({
      kind: 'fail',
      message:
        'c.yml is neither UTF-8 nor UTF-16 (line 1): save it as UTF-8, for example with iconv -f ITS-ENCODING -t UTF-8',
    });
  });
});

describe('a variable or an argument', () => {
  const flags = (argv: readonly string[], env = {}): unknown => parseCommandLine(argv, env, () => '');

  it('can end with CR if it is a number or a URL', () => {
    expect(flags([], { ETCD_SNAPSHOT_COUNT: '7\r', ETCD_PRE_VOTE: 'true ' })).toMatchObject({ kind: 'run' });
    expect(flags(['--name=m1\r'])).toMatchObject({ message: expect.stringContaining('ends with a carriage return') });
  });

  it.each([
    ['"7"', '(the quotes are part of the value: leave them out)'],
    ['7 # entries', '(the comment is part of the value: write it on a line of its own)'],
  ])('is rejected with a hint if it is %s', (text, hint) => {
    expect(flags([], { ETCD_SNAPSHOT_COUNT: text })).toMatchObject({ message: expect.stringContaining(hint) });
  });

  it('is rejected with the name of a similar flag', () => {
    for (const name of ['initialClusterState', 'initial_cluster_state', 'INITIAL-CLUSTER-STATE']) {
      expect(flags([`--${name}=new`])).toMatchObject({
        message: `flag provided but not defined: -${name} (did you mean --initial-cluster-state?)`,
      });
    }
  });
});

it('the last value of a repeated key counts, with a warning', () => {
  const text = 'emergency-compaction-retention: "10000"\nname: m1\nemergency-compaction-retention: "500"';
  expect(options(text).compaction.emergencyRetention).toBe(500);
  expect(read(text)).toMatchObject({
    warnings: expect.arrayContaining([
      expect.objectContaining({ fields: expect.objectContaining({ used: 'c.yml:3', ignored: 'c.yml:1' }) }),
    ]),
  });
});
