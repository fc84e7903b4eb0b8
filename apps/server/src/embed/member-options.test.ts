import { FLAGS } from '@kontiki/daemon/settings';
import { describe, expect, it } from 'vitest';
import { type MemberOptions, parseMemberOptions } from './member-options.js';

const parse = (options: Partial<MemberOptions>) => parseMemberOptions({ dataDir: '/data', ...options }).options;
const problemOf = (options: object): string => {
  try {
    parse(options);
  } catch (error) {
    return (error as Error).message;
  }
  return 'none';
};

describe('the options of a member', () => {
  it('are those of the flags, in their own types', () => {
    const options = parse({
      name: 'a',
      listenClientUrls: ['http://127.0.0.1:2379', 'http://127.0.0.1:2381'],
      initialCluster: { a: 'http://127.0.0.1:0', b: ['http://10.0.0.2:2380', 'http://10.0.0.3:2380'] },
      electionTimeout: 2000,
      watchProgressNotifyInterval: 90_000,
      quotaBackendBytes: 1e9,
      preVote: false,
      cors: ['http://a.example:1', 'http://b.example:1'],
      featureGates: { CompactHashCheck: true },
      autoCompactionMode: 'revision',
      autoCompactionRetention: '1000',
    });
    expect(options).toMatchObject({
      member: { name: 'a', dataDirectory: '/data', electionMs: 2000, preVote: false },
      advertise: { clientUrls: ['http://127.0.0.1:2379', 'http://127.0.0.1:2381'] },
      clustering: { initialCluster: 'a=http://127.0.0.1:0,b=http://10.0.0.2:2380,b=http://10.0.0.3:2380' },
      tuning: { watchProgressNotifyIntervalMs: 90_000, compactHashCheck: true },
      limits: { quotaBackendBytes: 1e9 },
      compaction: { policy: { mode: 'revision', revisions: 1000 } },
    });
  });

  it('need only a directory: the addresses are free ports of this machine', () => {
    const { listening, advertise } = parse({});
    expect(listening.clientUrls.map(({ text }) => text)).toEqual(['http://127.0.0.1:0']);
    expect(advertise).toEqual({ clientUrls: ['http://127.0.0.1:0'], peerUrls: ['http://127.0.0.1:0'] });
  });

  it('accept the default of every flag', () => {
    for (const [name, { type, defaultValue }] of Object.entries(FLAGS)) {
      if (defaultValue === '' || ['version', 'help', 'logger', 'feature-gates'].includes(name)) continue;
      const parsed = type.parse(defaultValue);
      const value = 'value' in parsed && typeof parsed.value !== 'object' ? parsed.value : defaultValue;
      const option = name.replace(/-(\w)/g, (_, letter: string) => letter.toUpperCase());
      expect(problemOf({ [option]: value }), option).toBe('none');
    }
  });

  it('are named in errors', () => {
    expect(problemOf({ listenClientUrl: 'x' })).toBe(
      'there is no option listenClientUrl (did you mean listenClientUrls?)',
    );
    expect(problemOf({ listenClientUrls: 'localhost:2379' })).toContain('for listenClientUrls: URL scheme must be');
    expect(problemOf({ heartbeatInterval: 0 })).toBe('heartbeatInterval must be >0 (set to 0ms)');
    expect(problemOf({ listenPeerUrls: 'http://example.com:2380' })).toContain('expected IP in URL for binding');
  });
});
