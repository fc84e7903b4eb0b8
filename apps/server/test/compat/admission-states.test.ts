/** Who gets in at a member that is joining, being rebuilt, partitioned or without a quorum: every method, and etcd as the reference. */
import { type AnyMethodDefinition, election, kontiki, lock, rpc } from '@kontiki/proto';
import {
  Cluster,
  type ClusterMember,
  findEtcdOf,
  ok,
  type RawAnswer,
  type ServerKind,
  until,
} from '@kontiki-tools/harness';
import { beforeAll, describe, expect, it } from 'vitest';

type Verdict = 'denied' | 'unavailable' | 'admitted';
/** By caller and path. */
type Survey = ReadonlyMap<string, Verdict>;

const key = Buffer.from('a');
const METHODS = [rpc, kontiki, lock, election]
  .flatMap((messages) => Object.entries(messages).filter(([name]) => name.endsWith('Definition')))
  .flatMap(([, { methods }]) => Object.values<AnyMethodDefinition>(methods));
/** Each request takes the fields that it has. None harms the cluster if it is admitted. */
const FIELDS = {
  key,
  serializable: true,
  ID: 1n,
  TTL: 5,
  action: 2,
  requestUnion: { $case: 'createRequest', value: { key } },
};
const GATEWAY = ['kv/range', 'kv/compaction', 'cluster/member/remove', 'maintenance/status', 'lease/grant'];
/** What a partitioned member may serve from its own copy, as etcd does. */
const LOCAL =
  /\/(Range|RangeStream|Watch|Measure|Status|Hash|HashKV|Snapshot|Defragment|MemberList|LeaseLeases|LeaseTimeToLive|Txn)$|Clients\/List$/i;

function verdictOf({ code, details }: RawAnswer): Verdict {
  if (/user name is empty|permission denied|invalid auth token|auth store is old/.test(details)) return 'denied';
  return code === 4 || code === 14 || /deadline exceeded/.test(details) ? 'unavailable' : 'admitted';
}

async function survey(member: ClusterMember, tokens: Record<string, string>, timeoutMs = 1500): Promise<Survey> {
  const { raw } = member.connect();
  const grpc = ({ path, name, requestType, requestStream }: AnyMethodDefinition, token: string) =>
    new Promise<RawAnswer>((resolve) => {
      const onMessage = (bytes: Uint8Array) =>
        resolve({ code: 0, details: name === 'Watch' ? rpc.WatchResponse.decode(bytes).cancelReason : '' });
      const stream = raw.duplex(path, onMessage, { timeoutMs, metadata: token ? { token } : {} });
      stream.send(
        requestType.encode(requestType.create({ ...FIELDS, peerURLs: [member.peerUrl] } as never) as never).finish(),
      );
      if (!requestStream) stream.end();
      void stream.ended.then(resolve);
    });
  const json = (path: string, token: string) =>
    fetch(`${member.process.clientUrl}/v3/${path}`, {
      method: 'POST',
      body: JSON.stringify({ key: btoa('a'), serializable: true, ID: 1 }),
      headers: token ? { authorization: token } : {},
      signal: AbortSignal.timeout(timeoutMs),
    })
      .then((response) => response.json() as Promise<{ code?: number; message?: string }>)
      .then(
        ({ code = 0, message = '' }) => ({ code, details: message }),
        () => ({ code: 14, details: '' }),
      );
  const asked = Object.entries(tokens).flatMap(([caller, token]) => [
    ...METHODS.map(async (method) => [`${caller} ${method.path}`, verdictOf(await grpc(method, token))] as const),
    ...GATEWAY.map(async (path) => [`${caller} /v3/${path}`, verdictOf(await json(path, token))] as const),
  ]);
  return new Map(await Promise.all(asked).finally(() => raw.close()));
}

async function surveyStates(kind: ServerKind) {
  const flags = ['--bcrypt-cost=4', '--strict-reconfig-check=false', '--election-timeout=5000'];
  const cluster = await Cluster.start({ kind, size: 3, flags });
  try {
    const leader = await cluster.waitForLeader();
    const [second, third] = cluster.members.filter((each) => each !== leader) as [ClusterMember, ClusterMember];
    const { auth, raw } = leader.client;
    const logIn = async (name: string) => (await ok(auth.authenticate({ name, password: name }))).token;
    const isolate = (name: string) => {
      for (const other of cluster.members) cluster.links.setBoth(name, other.name, { cut: 'hold' });
    };
    const reconnect = async (member: ClusterMember) => {
      cluster.links.heal();
      await until(async () => (await member.client.kv.range({ key }, { metadata: raw.metadata })).ok);
    };
    /** etcd answers nothing in these states. */
    const reach = (member: ClusterMember, state: string) =>
      until(async () => {
        if (kind === 'etcd') return fetch(`${member.peerUrl}/version`).then(Boolean, () => false);
        return (await member.metrics().catch(() => undefined))?.text.includes(`client_gate{state="${state}"} 1`);
      });

    await ok(auth.roleAdd({ name: 'root' }));
    for (const name of ['root', 'former']) {
      await ok(auth.userAdd({ name, password: name }));
      await ok(auth.userGrantRole({ user: name, role: 'root' }));
    }
    // It can send proposals and renewals, but receives no entries.
    cluster.links.set(leader.name, third.name, { cut: 'hold' });
    await ok(auth.authEnable({}));
    const anonymous = survey(third, { anonymous: '' }, 4000);
    const missedEnabling = await survey(third, { anonymous: '' }, 500);
    const tokens = { anonymous: '', revoked: await logIn('former') };
    raw.metadata = { token: await logIn('root') };
    await reconnect(third);
    const catchingUp = await anonymous;

    isolate(third.name);
    await ok(auth.userRevokeRole({ name: 'former', role: 'root' }));
    const missedRevocation = await survey(third, tokens);
    await reconnect(third);
    const healthy = await survey(third, tokens, 20_000);

    await third.stop();
    isolate(third.name);
    // It would refuse all gRPC connections if it saw that the others serve.
    for (const other of [leader, second]) other.pause();
    third.launch();
    await reach(third, 'serving');
    const restarted = await survey(third, tokens);
    for (const other of [leader, second]) other.resume();
    cluster.links.heal();
    await until(async () => (await third.client.auth.authStatus({})).ok);

    isolate('m4');
    const added = await cluster.add(leader);
    await reach(added, 'joining');
    const joining = await survey(added, tokens);
    await cluster.remove(leader, added);

    // etcd's way to rebuild a member is to let a new one join.
    let rebuilding = joining;
    if (kind === 'kontiki') {
      const { path, requestType, responseType } = kontiki.RebuildsDefinition.methods.start;
      const request = requestType.encode({ ID: second.id! }).finish();
      second.id = responseType.decode(await until(async () => (await raw.unary(path, request)).body))
        .rebuild!.replacementID;
      isolate(second.name);
      await reach(second, 'joining');
      rebuilding = await survey(second, tokens);
    }
    return { healthy, missedEnabling, catchingUp, missedRevocation, restarted, joining, rebuilding };
  } finally {
    await cluster.dispose();
  }
}

const having = (answers: Survey, verdict: Verdict) =>
  [...answers.keys()].filter((each) => answers.get(each) === verdict);

describe.runIf(findEtcdOf('3.7') !== undefined)('who gets in at a member that lacks the current state', () => {
  let etcd: Awaited<ReturnType<typeof surveyStates>>;
  let ours: typeof etcd;
  /** The calls that a member admits in this state, although a healthy one of either kind denies them. */
  const wronglyAdmitted = (state: keyof typeof ours) =>
    having(ours[state], 'admitted').filter((call) =>
      [etcd, ours].some(({ healthy }) => healthy.get(call) === 'denied'),
    );

  beforeAll(async () => {
    const surveys = [surveyStates('etcd'), surveyStates('kontiki')] as const;
    // Both must have stopped their members if one fails.
    await Promise.allSettled(surveys);
    [etcd, ours] = await Promise.all(surveys);
    expect(having(etcd.healthy, 'denied').length).toBeGreaterThan(METHODS.length);
  }, 300_000);

  it.each(['joining', 'rebuilding'] as const)('%s: nobody, as in etcd', (state) => {
    expect([etcd, ours].flatMap((each) => having(each[state], 'admitted'))).toEqual([]);
  });

  it('restarted: a call without a login is denied instead of timing out', () => {
    expect(ours.restarted.get(`anonymous ${rpc.MaintenanceDefinition.methods.status.path}`)).toBe('denied');
  });

  it.each(['healthy', 'restarted'] as const)('%s: nobody who lacks the permission', (state) => {
    expect(wronglyAdmitted(state)).toEqual([]);
  });

  it.each(['missedEnabling', 'catchingUp', 'missedRevocation'] as const)(
    'partitioned, %s: only local reads',
    (state) => {
      expect(wronglyAdmitted(state).filter((call) => !LOCAL.test(call))).toEqual([]);
    },
  );

  it.each(['missedEnabling', 'missedRevocation'] as const)('partitioned, %s: nobody whom etcd denies', (state) => {
    expect(having(ours[state], 'admitted').filter((call) => etcd[state].get(call) === 'denied')).toEqual([]);
  });
});
