import { describe, expect, it } from 'vitest';
import { canonicalHost, isHostName } from './host.js';

describe('a host', () => {
  it.each([
    ['0:0:0:0:0:0:0:1', '::1'],
    ['2001:0DB8::0001', '2001:db8::1'],
    ['::ffff:10.0.0.1', '10.0.0.1'],
    ['::FFFF:0a00:0001', '10.0.0.1'],
    ['fe80:0::1%eth0', 'fe80::1%eth0'],
    ['10.0.0.1', '10.0.0.1'],
    ['LocalHost', 'localhost'],
    ['Etcd-0.Example.com.', 'etcd-0.example.com'],
    ['b\u00fccher.example', 'xn--bcher-kva.example'],
    ['under_score', 'under_score'],
    ['', ''],
  ])('%j is compared as %j', (host, canonical) => {
    expect(canonicalHost(host)).toBe(canonical);
    expect(canonicalHost(canonical)).toBe(canonical);
  });

  it('with leading zeros is a different address, and not a name', () => {
    expect(canonicalHost('010.0.0.1')).toBe('010.0.0.1');
    expect(['010.0.0.1', '10.0.0.1', '::1', 'fe80::1%1', ''].map(isHostName)).toEqual([
      false,
      false,
      false,
      false,
      false,
    ]);
    expect(['a', '10.example'].map(isHostName)).toEqual([true, true]);
  });
});
