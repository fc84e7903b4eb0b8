import { describe, expect, it } from 'vitest';
import { parseArguments } from './command-line.js';

const parse = (...args: string[]): ReturnType<typeof parseArguments> => parseArguments(['node', 'bench', ...args]);
const names = (...args: string[]): string[] => parse(...args).only.map(({ name }) => name);

describe('the command line', () => {
  it('runs the main suite on both servers by default, network volumes first, without saving', () => {
    const all = parse();
    expect(all).toMatchObject({
      runs: 3,
      seconds: 3,
      warmUp: 2,
      keys: 1_000_000,
      kills: 20,
      connections: 100,
      streams: 10,
      limits: true,
      repeats: true,
    });
    expect(all.servers).toEqual(['kontiki', 'etcd']);
    expect(all.suite?.page).toBe('README.md');
    expect(all.only[0]?.setup?.volume).toBeDefined();
    expect(names('--suite', 'large')).toEqual(['large', 'stalls', 'size-10gb']);
    expect(all.save).toBe(false);
  });

  it('accepts lists of loads and servers', () => {
    expect(names('--only', 'list,put')).toEqual(['list', 'put']);
    expect(parse('--only', 'put').suite).toBeUndefined();
    expect(parse('--servers', 'etcd').servers).toEqual(['etcd']);
    expect(parse('--node-version', '20,26').nodeVersion).toEqual(['20', '26']);
  });

  it('uses short defaults with --quick, except for given options', () =>
    expect(parse('--quick', '--runs', '7')).toMatchObject({ runs: 7, seconds: 1, warmUp: 1 }));

  it('turns off the repetition of disturbed runs', () => expect(parse('--no-repeats').repeats).toBe(false));

  it('accepts options of Node that begin with dashes', () => expect(parse('--node=--a --b').node).toBe('--a --b'));
});
