import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';

it('completes a stop that waits only for a timer which does not keep the process alive, and then lets it end', () => {
  const program = `
    import { Member } from '${new URL('member.ts', import.meta.url).href}';
    const server = { failed: new Promise(() => {}), stop: () => new Promise((resolve) => setTimeout(resolve, 200).unref()) };
    await new Member({ clientUrls: [], peerUrls: [] }, Promise.resolve(server), { named() {}, close() {} }).stop();
    console.log('stopped');
  `;
  const flags = ['--import=tsx', '--conditions=@kontiki/source', '--input-type=module', '--eval', program];
  expect(spawnSync(process.execPath, flags, { encoding: 'utf8', timeout: 100_000 })).toMatchObject({
    stdout: 'stopped\n',
    status: 0,
  });
});
