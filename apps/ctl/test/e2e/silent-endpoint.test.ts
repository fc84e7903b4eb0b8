import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { createClient } from '@kontiki/client';
import { ServerProcess } from '@kontiki-tools/harness';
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
