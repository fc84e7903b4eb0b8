import { rpc } from '@kontiki/proto';
import { until } from '@kontiki-tools/harness';
import { expect, it, onTestFinished } from 'vitest';
import { MemoryCluster } from './memory-cluster.js';

it('a token that was revoked in the entries that a snapshot replaces is not accepted afterwards', async () => {
  const cluster = new MemoryCluster();
  onTestFinished(() => cluster.stop());
  const flags = ['--snapshot-count=20', '--snapshot-catchup-entries=5', '--bcrypt-cost=4'];
  const leader = cluster.member('m1', flags);
  const late = cluster.member('m2', [...flags, '--initial-cluster-state=existing']);
  await leader.start();
  await until(() => leader.running.consensus.isLeader && leader.running.membership.clusterVersion !== undefined);
  await leader.running.members.add([late.peerUrl], true);
  await late.start(`m1=${leader.peerUrl},m2=${late.peerUrl}`);
  const { users } = leader.running;
  const manage = (request: Parameters<typeof users.manage>[0]) => users.manage(request, { by: users.itself });
  const root = { name: 'root', password: 'old' };
  await manage({ authUserAdd: rpc.AuthUserAddRequest.fromPartial(root) });
  await manage({ authUserGrantRole: { user: 'root', role: 'root' } });
  await manage({ authEnable: {} });
  await until(() => late.running.auth.enabled);
  const { token } = await users.login(root, '127.0.0.1');
  const identify = async () => late.running.users.identify({ token, commonName: undefined });
  expect(await identify()).toMatchObject({ user: 'root' });

  late.isCutOff = true;
  await manage({ authUserChangePassword: { ...root, password: 'new', hashedPassword: '' } });
  for (let i = 0; i < 50; i++) await manage({ authStatus: {} });
  // A leader that has restarted keeps no entries for its followers.
  await leader.stop();
  await leader.start();
  late.isCutOff = false;
  await until(() => late.running.auth.revision === users.state.revision);
  await expect(identify()).rejects.toMatchObject({ code: 'INVALID_TOKEN' });
});
