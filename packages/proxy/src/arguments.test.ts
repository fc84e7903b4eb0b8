import { expect, it } from 'vitest';
import { parseArguments } from './arguments.js';
import { gatewayFlags } from './gateway-flags.js';

const parse = (line: string) => parseArguments(gatewayFlags, line.split(' ').filter(Boolean), 'start');

it.each([
  'start --endpoints a:1,b:2 --insecure-discovery',
  '--endpoints=a:1,b:2 --insecure-discovery start',
  '--endpoints a:1 start --insecure-discovery --endpoints=b:2',
])('flags count wherever they are, and a list grows: %s', (line) => {
  expect(parse(line)).toMatchObject({ values: { endpoints: ['a:1', 'b:2'], 'insecure-discovery': true } });
});

it.each(['--endpoints=a:1', '--discovery-srv start', 'stat', 'start start', 'start --nothing'])(
  'a command line that starts nothing is an error: %s',
  (line) => expect(parse(line).kind).toBe('problem'),
);

it.each(['', '--help', 'start -h'])('%j asks for help', (line) => expect(parse(line).kind).toBe('help'));
