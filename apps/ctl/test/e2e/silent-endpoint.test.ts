import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { createClient } from '@kontiki/client';
import { freePorts, ServerProcess } from '@kontiki-tools/harness';
import { expect, it, onTestFinished } from 'vitest';
import { runInProcess } from '../in-process.js';

it('writes and leader transfers pass over an endpoint that never answers', async () => {
  const member = await ServerProcess.start({ kind: 'kontiki' });
  onTestFinished(() => member.dispose());
  const silent = createServer((socket) => socket.on('error', () => undefined).resume());
  await once(silent.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void silent.close());
  const endpoints = [`127.0.0.1:${(silent.address() as AddressInfo).port}`, member.endpoint];
  await using client = createClient({ endpoints, timeout: '60s' });
  const { id } = await client.maintenance.status();
  await client.maintenance.moveLeader(id);
  const ctl = (...words: string[]) => runInProcess([`--endpoints=${endpoints}`, '--command-timeout=60s', ...words]);
  expect(await ctl('put', 'key', 'value')).toMatchObject({ code: 0, stderr: '' });
  expect(await ctl('move-leader', id.toString(16))).toMatchObject({ code: 0, stderr: '' });
});

it('commands work while the other endpoints are down, hang, or are learners', async () => {
  const member = await ServerProcess.start({ kind: 'kontiki', flags: ['--promote-learners-after=0'] });
  onTestFinished(() => member.dispose());
  const [down, clientPort, peerPort] = (await freePorts(3)) as [number, number, number];
  const peerUrl = `http://127.0.0.1:${peerPort}`;
  const direct = async (...words: string[]): Promise<string> =>
    (await runInProcess([`--endpoints=${member.endpoint}`, '--command-timeout=60s', ...words])).stdout;
  const added = await direct('member', 'add', 'learner', '--learner', `--peer-urls=${peerUrl}`);
  const learner = await ServerProcess.start({
    kind: 'kontiki',
    ports: { client: clientPort, peer: peerPort },
    flags: [
      ...['--name=learner', '--initial-cluster-state=existing'],
      `--initial-cluster=${/INITIAL_CLUSTER="(.*)"/.exec(added)![1]}`,
      ...['listen-client', 'advertise-client'].map((name) => `--${name}-urls=http://127.0.0.1:${clientPort}`),
      ...['listen-peer', 'initial-advertise-peer'].map((name) => `--${name}-urls=${peerUrl}`),
    ],
    isReady: async ({ endpoint }) =>
      (await runInProcess([`--endpoints=${endpoint}`, 'get', 'key', '--consistency=s'])).code === 0,
  });
  onTestFinished(() => learner.dispose());
  const silent = createServer((socket) => socket.on('error', () => undefined).resume());
  await once(silent.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void silent.close());
  const faulty = [`127.0.0.1:${down}`, learner.endpoint, `127.0.0.1:${(silent.address() as AddressInfo).port}`];
  const [, lease] = (await direct('lease', 'grant', '600')).split(' ');
  for (const at of [0, 1, 2, 3]) {
    const endpoints = faulty.toSpliced(at, 0, member.endpoint);
    const ctl = async (...words: string[]): Promise<string> => {
      const ran = await runInProcess([`--endpoints=${endpoints}`, '--command-timeout=60s', ...words]);
      expect(ran, `${words.join(' ')}: ${ran.stderr}`).toMatchObject({ code: 0 });
      return ran.stdout;
    };
    await ctl('put', 'app/colour', `blue ${at}`);
    const { revision } = JSON.parse(await ctl('del', 'app/colour', '-w', 'json')).header;
    expect(await ctl('history', 'app/', '--prefix', '--only-deletes')).toContain('DELETE');
    expect(await ctl('diff', String(revision - 1), '--prefix=app/')).toContain('app/colour');
    await ctl('kv', 'undo', String(revision), '--apply');
    expect(await ctl('get', 'app/colour', '--stream')).toContain(`blue ${at}`);
    expect(await ctl('lease', 'keep-alive', '--once', lease!)).toContain('keepalived');
  }
});
