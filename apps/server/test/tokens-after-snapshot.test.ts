import { rpc } from '@kontiki/proto';
import { SimulatedCluster } from '@kontiki-tools/sim';
import { expect, it } from 'vitest';

it('a token that was revoked in the entries that a snapshot replaces is not accepted afterwards', () =>
  SimulatedCluster.run(async (cluster) => {
    const [leader] = await cluster.bootstrap(1);
    const late = await cluster.announce(true);
    await late.open();
    const { users } = leader.running;
    const manage = (request: Parameters<typeof users.manage>[0]) => users.manage(request, { by: users.itself });
    const root = { name: 'root', password: 'old' };
    await manage({ authUserAdd: rpc.AuthUserAddRequest.fromPartial(root) });
    await manage({ authUserGrantRole: { user: 'root', role: 'root' } });
    await manage({ authEnable: {} });
    await cluster.eventually(() => late.running.auth.enabled);
    const { token } = await users.login(root, '127.0.0.1');
    const identify = async () => late.running.users.identify({ token, commonName: undefined });
    expect(await identify()).toMatchObject({ user: 'root' });

    late.isCutOff = true;
    await manage({ authUserChangePassword: { ...root, password: 'new', hashedPassword: '' } });
    for (let i = 0; i < 50; i++) await manage({ authStatus: {} });
    // A leader that has restarted keeps no entries for its followers.
    await leader.stop();
    await leader.open();
    late.isCutOff = false;
    await cluster.eventually(() => late.running.auth.revision === users.state.revision);
    await expect(identify()).rejects.toMatchObject({ code: 'INVALID_TOKEN' });
    await cluster.eventually(() => expect(late.log.join()).toContain('applied snapshot'));
  }));
