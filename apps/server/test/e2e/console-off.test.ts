import { ServerProcess } from '@kontiki-tools/harness';
import { expect, it, onTestFinished } from 'vitest';

it('a member without the console says how to turn it on', async () => {
  const server = await ServerProcess.start({ kind: 'kontiki', flags: ['--console=off'] });
  onTestFinished(() => server.dispose());
  const response = await fetch(`${server.clientUrl}/console/`);
  expect([response.status, await response.text()]).toEqual([404, expect.stringContaining('--console=on')]);
});
