import { ServerProcess } from '@kontiki-tools/harness';
import { expect, it, onTestFinished } from 'vitest';

it('a member without the console says how to turn it on, and leads browsers there', async () => {
  const server = await ServerProcess.start({ kind: 'kontiki', flags: ['--console=off'] });
  onTestFinished(() => server.dispose());
  const response = await fetch(`${server.clientUrl}/console/`);
  expect([response.status, await response.text()]).toEqual([404, expect.stringContaining('--console=on')]);

  const program = await fetch(server.clientUrl);
  expect([program.status, await program.text()]).toEqual([404, '404 page not found\n']);
  const browser = await fetch(server.clientUrl, { headers: { accept: 'text/html,*/*' } });
  expect([browser.status, browser.headers.get('content-type')]).toEqual([404, 'text/html; charset=utf-8']);
  const [, link = ''] = /href="(.*?)"/.exec(await browser.text()) ?? [];
  expect(new URL(link, browser.url).href).toBe(response.url);
});
