import { createHash } from 'node:crypto';
import { noopLogger } from '@kontiki/std';
import { describe, expect, it } from 'vitest';
import { type InitialMembersOptions, type KnownMember, resolveInitialMembers } from './bootstrap.js';
import { clusterId, memberId } from './member-id.js';

const sha1 = (bytes: Uint8Array): Uint8Array => createHash('sha1').update(bytes).digest();
const THREE = 'a=http://10.0.0.1:2380,b=http://10.0.0.2:2380,c=http://10.0.0.3:2380';
const idOf = (host: number): bigint => memberId([`http://10.0.0.${host}:2380`], 'token', sha1);

function known(host: number, changes: Partial<KnownMember> = {}): KnownMember {
  return { id: idOf(host), name: '', peerUrls: [`http://10.0.0.${host}:2380`], clientUrls: [], ...changes };
}

function options(changes: Partial<InitialMembersOptions> = {}): InitialMembersOptions {
  return {
    name: 'a',
    initialCluster: THREE,
    state: 'new',
    token: 'token',
    sha1,
    logger: noopLogger,
    membersOf: () => Promise.reject(new Error('connection refused')),
    versionsOf: async () => ({ server: '3.7.0', cluster: '3.7.0' }),
    isDowngrading: async () => false,
    resolve: (urls) => Promise.resolve(urls),
    ...changes,
  };
}

function running(members: readonly KnownMember[]): InitialMembersOptions['membersOf'] {
  return (urls) =>
    urls[0]!.includes('0.2:') ? Promise.resolve({ clusterId: 77n, members }) : Promise.reject(new Error('down'));
}

describe('a new cluster', () => {
  it('has the same ids on each initial member', async () => {
    const ids = [1, 2, 3].map(idOf);
    for (const [i, name] of ['a', 'b', 'c'].entries()) {
      const beginning = await resolveInitialMembers(options({ name }));
      expect(beginning).toMatchObject({ memberId: ids[i], clusterId: clusterId(ids, sha1), known: [] });
      expect(beginning.members.map(({ id, name: of }) => [id, of])).toEqual([
        [ids[0], 'a'],
        [ids[1], 'b'],
        [ids[2], 'c'],
      ]);
    }
  });

  it('is not founded together with etcd 3.4', async () => {
    const { clusterId } = await resolveInitialMembers(options());
    const membersOf = async () => ({ clusterId, members: [known(1), known(2), known(3)] });
    const versionsOf = async () => ({ server: '3.4.23', cluster: '3.0.0' });
    await expect(resolveInitialMembers(options({ membersOf, versionsOf }))).rejects.toThrow('by snapshot');
  });

  it('may have started without this member', async () => {
    const membersOf = running([known(1), known(2, { name: 'b', clientUrls: ['http://x:1'] }), known(3)]);
    expect((await resolveInitialMembers(options({ membersOf }))).members).toHaveLength(3);
  });

  it('rejects a member that has run before and lost its data', async () => {
    const membersOf = running([known(1, { name: 'a', clientUrls: ['http://x:1'] }), known(2), known(3)]);
    await expect(resolveInitialMembers(options({ membersOf }))).rejects.toThrow(
      `member ${idOf(1).toString(16)} has already been bootstrapped`,
    );
  });

  it('is joined by a member that was removed and added again, unless that is disabled', async () => {
    const { clusterId } = await resolveInitialMembers(options());
    const members = [known(1, { id: 501n }), known(2), known(3)];
    const membersOf = async () => ({ clusterId, members });
    expect(await resolveInitialMembers(options({ membersOf, rejoins: true }))).toEqual({
      memberId: 501n,
      clusterId,
      members: [],
      known: members.slice(1),
    });
    await expect(resolveInitialMembers(options({ membersOf }))).rejects.toThrow(
      '"a" was added to it as member 1f5: start it with --initial-cluster-state=existing',
    );
    // Another cluster at these addresses will be replaced by this one.
    const other = async () => ({ clusterId: 77n, members });
    expect((await resolveInitialMembers(options({ membersOf: other, rejoins: true }))).clusterId).toBe(clusterId);
  });

  describe('with more members than at its bootstrap', () => {
    const one = clusterId([idOf(1)], sha1);
    const first = known(1, { name: 'a', clientUrls: ['http://x:1'] });
    const start = (
      name: string,
      members: readonly KnownMember[],
      changes: Partial<InitialMembersOptions> = {},
    ): ReturnType<typeof resolveInitialMembers> =>
      resolveInitialMembers(
        options({ name, rejoins: true, membersOf: async () => ({ clusterId: one, members }), ...changes }),
      );

    it('is not bootstrapped a second time by members that it does not have', async () => {
      for (const name of ['b', 'c']) {
        await expect(start(name, [first])).rejects.toThrow(`a cluster without "${name}": add it with "member add"`);
      }
      expect((await start('b', [first], { token: 'other' })).members).toHaveLength(3);
    });

    it('is joined by the members that were added', async () => {
      expect(await start('b', [first, known(2, { id: 502n })])).toMatchObject({
        memberId: 502n,
        clusterId: one,
        members: [],
      });
    });

    it('is joined again by its first member', async () => {
      const others = [2, 3].map((host) => known(host, { id: BigInt(host), clientUrls: ['http://x:1'] }));
      expect(await start('a', [known(1, { id: 501n }), ...others])).toMatchObject({ memberId: 501n, clusterId: one });
      await expect(start('a', [first, ...others])).rejects.toThrow('has already been bootstrapped');
    });
  });

  it('must contain this member', async () => {
    await expect(resolveInitialMembers(options({ name: 'x' }))).rejects.toThrow(`couldn't find local name "x"`);
  });
});

describe('a running cluster', () => {
  const three = [known(1, { id: 501n }), known(2, { id: 502n }), known(3, { id: 503n })];
  const join = (changes: Partial<InitialMembersOptions> = {}): ReturnType<typeof resolveInitialMembers> =>
    resolveInitialMembers(options({ state: 'existing', membersOf: running(three), ...changes }));

  it('determines the id of this member', async () => {
    const beginning = await join({ name: 'c' });
    expect(beginning).toMatchObject({ memberId: 503n, clusterId: 77n, members: [] });
    expect(beginning.known.map(({ id }) => id)).toEqual([501n, 502n]);
  });

  it('identifies its members by address, also with host names', async () => {
    const initialCluster = THREE.replace('10.0.0.1', 'one.example');
    const resolve = async (urls: readonly string[]): Promise<string[]> =>
      urls.map((url) => url.replace('one.example', '10.0.0.1'));
    expect((await join({ initialCluster, resolve })).memberId).toBe(501n);
    await expect(join({ initialCluster })).rejects.toThrow('unmatched member while checking PeerURLs');
  });

  it('must have a supported version', async () => {
    const at = (version: string, isDowngrading = false): ReturnType<typeof resolveInitialMembers> =>
      join({
        versionsOf: async () => ({ server: version, cluster: version }),
        isDowngrading: async () => isDowngrading,
      });
    await expect(at('3.6.0')).resolves.toMatchObject({ memberId: 501n });
    await expect(at('3.8.0')).rejects.toThrow('incompatible with current running cluster');
    await expect(at('3.8.0', true)).resolves.toMatchObject({ memberId: 501n });
    await expect(at('3.6.0', true)).rejects.toThrow('incompatible with current running cluster');
  });

  it.each([
    ['3.4.23', '3.4.0'],
    ['3.3.25', '3.0.0'],
    ['3.4.23', 'not_decided'],
    ['3.5.21', '3.4.0'],
  ])('is not joined at server version %s and cluster version %s', async (server, cluster) => {
    await expect(join({ versionsOf: async () => ({ server, cluster }) })).rejects.toThrow(
      /member remove 1f5.*by snapshot/,
    );
  });

  it.each(['3.0.0', '3.5.0'])('of etcd 3.5 is joined at cluster version %s', async (cluster) => {
    await expect(join({ versionsOf: async () => ({ server: '3.5.0', cluster }) })).resolves.toBeDefined();
  });

  it('must respond, and match the flags', async () => {
    await expect(join({ membersOf: options().membersOf })).rejects.toThrow('could not retrieve cluster information');
    await expect(join({ membersOf: running(three.slice(1)) })).rejects.toThrow('member count is unequal');
    await expect(join({ membersOf: running([known(1), known(2), known(9)]) })).rejects.toThrow('unmatched member');
  });

  it('rejects a member that has run before and lost its data', async () => {
    const started = [known(1, { name: 'a', clientUrls: ['http://x:1'] }), known(2), known(3)];
    await expect(join({ membersOf: running(started) })).rejects.toThrow('has already been bootstrapped');
  });
});
