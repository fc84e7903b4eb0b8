import { expect, it, onTestFinished } from 'vitest';
import { ServerProcess } from './server-process.js';

it('leaves no server running if it is disposed of during a restart', async () => {
  const server = await ServerProcess.start({ kind: 'kontiki' });
  onTestFinished(() => server.dispose());

  const restart = server.exited.then(() => server.launch());
  const [restarted] = await Promise.allSettled([restart, server.dispose()]);

  expect(server.pid).toBeUndefined();
  expect(restarted.status).toBe('rejected');
});
