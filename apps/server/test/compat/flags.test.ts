import { FEATURE_GATES, findFlag } from '@kontiki/daemon/settings';
import { gatewayFlags, grpcProxyFlags, type ProxyFlags, parseArguments } from '@kontiki/proxy';
import { findEtcdOf } from '@kontiki-tools/harness';
import { describe, expect, it } from 'vitest';
import { parseCommandLine } from '../../src/config/parse.js';
import { defaultsOfEtcd, helpOf } from './etcd-help.js';

const etcd = findEtcdOf('3.7');

describe.skipIf(etcd === undefined)('each flag of etcd --help', () => {
  const flags = etcd === undefined ? [] : defaultsOfEtcd(etcd);

  it('is found in the text', () => {
    expect(flags.length).toBeGreaterThan(100);
  });

  it.each(flags)('--%s is known here, and its default starts a server', (name, value) => {
    const known = findFlag(name);
    // The text still has two flags that the program itself rejects.
    if (known?.kind === 'removed') return expect(['discovery', 'discovery-proxy']).toContain(name);
    if (known?.kind !== 'flag') throw new Error(`--${name} is not in the table of flags`);
    const { type, defaultValue: ours } = known.flag;
    if (value !== undefined) expect(type.parse(value)).toEqual(type.parse(ours));
    const argument = `--${name}=${value ?? ours}`;
    expect(parseCommandLine(name === 'listen-client-urls' ? [] : [argument], {}, () => '')).toMatchObject({
      kind: 'run',
    });
  });

  it('has its feature gates here with stage and default', () => {
    const help = helpOf(etcd!);
    const gates = [...help.matchAll(/^ +(\w+)=true\|false \((ALPHA|BETA) - default=(true|false)\)$/gm)]
      .map(([, name, stage, on]) => `${name} ${stage} ${on}`)
      .filter((gate) => !gate.startsWith('All'));
    const ours = [...FEATURE_GATES].map(([name, { stage, defaultValue }]) => `${name} ${stage} ${defaultValue}`);
    expect(ours.sort()).toEqual(
      [...new Set([...gates, 'NonBlockingDefrag BETA true', 'FollowerCommit ALPHA false'])].sort(),
    );
  });
});

describe.skipIf(etcd === undefined).each<[string, ProxyFlags]>([
  ['gateway', gatewayFlags],
  ['grpc-proxy', grpcProxyFlags],
])('each flag of etcd %s start', (name, flags) => {
  it('has the same default here', () => {
    const help = helpOf(etcd!, name, 'start');
    const listed = [...help.matchAll(/^ {6}--([a-z-]+)(?: (\w+))? {2}.*?(?:\(default \[?"?([^\s"\])]+)"?\]?\))?$/gm)];
    expect(listed.length).toBeGreaterThan(6);
    for (const [, flag = '', , defaultValue] of listed) {
      expect(Object.keys(flags)).toContain(flag);
      if (defaultValue === undefined) continue;
      const { type, defaultValue: ours } = flags[flag]!;
      expect([flag, type.parse(defaultValue)]).toEqual([flag, type.parse(ours)]);
    }
    expect(parseArguments(flags, [])).toMatchObject({ kind: 'run' });
  });
});
