import { expect, it } from 'vitest';
import { parseDeploySettings, parseVariables } from './deploy-settings.js';

it.each([
  ['export AWS_A=1 AWS_B=2', { AWS_A: '1', AWS_B: '2' }],
  ['AWS_A=1 # the key', { AWS_A: '1' }],
  [`AWS_A="x # y" AWS_B='$z' # both`, { AWS_A: 'x # y', AWS_B: '$z' }],
  ['AWS_A= AWS_B=a#b/c+d==', { AWS_A: '', AWS_B: 'a#b/c+d==' }],
  ['aws_a = 1\nhttps_proxy=http://proxy:3128', { AWS_A: '1', https_proxy: 'http://proxy:3128' }],
])('reads the variables %s', (text, variables) => {
  expect(parseVariables(text)).toEqual(variables);
});

it.each(['AWS_A=hidden word', 'AWS_A="hidden', 'AWS_A=$hidden', 'AWS_A="$(cat hidden)"', 'AWS_A=hidden; AWS_B=1'])(
  'refuses %s with the number of the line, and does not print it',
  (line) => {
    expect(() => parseVariables(`# keys\n${line}`)).toThrow(/^line 2 (?!.*hidden)/);
  },
);

it.each([
  ['AWS_ACCESS_KEY_ID=a', 'needs both'],
  ['AWS_ENDPOINT_URL=storage.test', 'must be a URL'],
])('refuses the variables %s', (text, cause) => {
  expect(() => parseVariables(text)).toThrow(cause);
});

it('warns of a repeated key and takes the last value, but refuses differing recipients', () => {
  const warnings: string[] = [];
  const warn = (sentence: string): number => warnings.push(sentence.split(',')[0]!);
  const text = 'backup-machine: a\nbackup-recipient: age1a\nbackup-machine: b\n';
  expect(parseVariables('AWS_A=1\nAWS_A=2', warn)).toEqual({ AWS_A: '2' });
  expect(parseDeploySettings(`${text}backup-recipient: "age1a"`, warn)?.machine).toBe('b');
  expect(warnings).toEqual([
    'line 2 repeats AWS_A',
    'line 3 repeats backup-machine',
    'line 4 repeats backup-recipient',
  ]);
  expect(() => parseDeploySettings(`${text}backup-recipient: age1b`)).toThrow('line 4 repeats backup-recipient');
});
