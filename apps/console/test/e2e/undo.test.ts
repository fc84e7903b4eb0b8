import { findChromium, ServerProcess } from '@kontiki-tools/harness';
import { type Browser, chromium } from 'playwright-core';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { ConsolePage } from '../console-page.js';

const launchOptions = findChromium();

describe.skipIf(launchOptions === undefined)('undo and its plan in the console', () => {
  let server: ServerProcess;
  let browser: Browser;
  let web: ConsolePage;

  beforeAll(async () => {
    [server, browser] = await Promise.all([ServerProcess.start({ kind: 'kontiki' }), chromium.launch(launchOptions)]);
  }, 180_000);

  beforeEach(async () => {
    web = await ConsolePage.create(browser, server.clientUrl);
  });

  afterEach(async () => {
    await web.page.context().close();
    expect(web.complaints).toEqual([]);
  });

  afterAll(async () => {
    await browser?.close();
    await server?.dispose();
  });

  const see = (text: string) => web.page.getByText(text).first().waitFor();
  const names = Array.from({ length: 300 }, (_, i) => `${1000 + i}`);

  /** The names and values below a prefix. */
  async function contentOf(root: string): Promise<Record<string, string>> {
    const request = { key: btoa(`${root}/`), range_end: btoa(`${root}0`) };
    const { kvs = [] } = await web.call<{ kvs?: { key: string; value: string }[] }>('kv/range', request);
    return Object.fromEntries(kvs.map(({ key, value }) => [atob(key), atob(value)]));
  }

  /** Moves 300 keys from `old/` to `new/`. @returns what was there before */
  async function move(root: string): Promise<Record<string, string>> {
    const puts = names.map((name) => ({ request_put: { key: btoa(`${root}/old/${name}`), value: btoa(name) } }));
    for (let at = 0; at < 300; at += 100) await web.call('kv/txn', { success: puts.slice(at, at + 100) });
    const before = await contentOf(root);
    await web.open(`#/keys?folder=${root}/old/`);
    await web.act('Rename or move…');
    await web.page.getByLabel('New name').fill(`${root}/new/`);
    await web.confirm('Rename or move');
    await web.confirm('Do it in steps');
    await see('Written: 300 of 300');
    expect([await web.count(`${root}/old/`), await web.count(`${root}/new/`)]).toEqual([0, 300]);
    return before;
  }

  it("undoes a whole move from the action's line, and loses nothing that others have written", async () => {
    const before = await move('line');
    const theirs = { 'line/new/1007': 'edited', 'line/old/1200': 'taken', 'line/new/other': 'added' };
    for (const [key, value] of Object.entries(theirs)) await web.put(key, value);
    await web.picture('move-line');
    await web.click('Undo…');
    await see('that does not come back: 1');
    await web.picture('move-undo');
    expect(await web.violations()).toEqual([]);
    await web.confirm('Undo 298');
    await see('Written: 298 of 298');
    delete before['line/old/1007'];
    expect(await contentOf('line')).toEqual({ ...before, ...theirs, 'line/new/1200': '1200' });
  });

  it.each(['old', 'new'])(
    'undoes a move from the history of the %s folder, with each value in one place',
    async (side) => {
      const root = `from-${side}`;
      const before = await move(root);
      await web.click('OK');
      await web.open(`#/keys?folder=${root}/${side}/&tab=history`);
      const rows = web.page.locator('.revisions > li');
      await see('There are no earlier changes');
      await web.picture(`history-move-${side}`);
      expect(await web.violations()).toEqual([]);
      await web.click('Show its 5 revisions');
      await expect.poll(() => rows.filter({ hasText: side === 'old' ? 'deleted' : 'created' }).count()).toBe(5);
      await web.page.reload();
      await rows.filter({ hasText: '300 moved' }).getByRole('button', { name: 'Undo…' }).click();
      await web.button('Undo 300').waitFor();
      await web.picture(`history-undo-${side}`);
      await web.confirm('Undo 300');
      await web.click('OK');
      expect(await contentOf(root)).toEqual(before);
    },
  );

  it('shows the changed lines of a long value, and hides those of a secret', async () => {
    const lines = Array.from({ length: 1500 }, (_, i) => `setting${i} = ${i}`);
    const [before, after] = [lines, lines.with(900, 'setting900 = off').with(1400, 'last = 1')].map((each) =>
      each.join('\n'),
    );
    const key = (line: string) => `${before}\n-----BEGIN PRIVATE KEY-----\n${'AAAA\n'.repeat(9)}${line}`;
    await web.put('plan/long.conf', before!);
    await web.put('plan/short', '80');
    const { header } = (await web.put('plan/site', key('BBBB'))) as { header: { revision: string } };
    await web.put('plan/long.conf', after!);
    await web.put('plan/short', '81');
    await web.put('plan/site', key('CCCC'));
    await web.open(`#/keys?folder=plan/&rev=${header.revision}`);
    await web.act('Restore…');
    const shown = (kind: string) => web.page.locator(`dialog .diff .${kind}`).allTextContents();
    await expect.poll(() => shown('removed')).toEqual(['− setting900 = off', '− last = 1']);
    expect(await shown('added')).toEqual(['+ setting900 = 900', '+ setting1400 = 1400']);
    expect(await web.page.content()).not.toMatch(/BBBB|CCCC/);
    await web.picture('plan-difference');
    expect(await web.violations()).toEqual([]);
    await web.put('plan/short', 'theirs');
    await web.confirm('Restore 3');
    await web.button("Restore them: the others' changes are lost").waitFor();
    await web.page.locator('dialog .diff .removed', { hasText: 'theirs' }).waitFor();
    await web.picture('conflict');
  });

  it('undoes a move for a user whose role covers only the two folders, and says where copies remain', async () => {
    await web.putAll(['in/a', 'in/b', 'in/c']);
    const rename = (...pairs: [string, string][]) =>
      web.call('kv/txn', {
        success: pairs.flatMap(([from, to]) => [
          { request_put: { key: btoa(to), value: btoa('v') } },
          { request_delete_range: { key: btoa(from) } },
        ]),
      });
    await rename(['in/c', 'hidden/c']);
    await rename(['in/a', 'out/a'], ['in/b', 'out/b']);
    for (const name of ['root', 'ann']) {
      await web.call('auth/user/add', { name, password: 'tulip' });
      await web.call('auth/role/add', { name });
      await web.call('auth/user/grant', { user: name, role: name });
    }
    for (const folder of ['in', 'out']) {
      const perm = { permType: 'READWRITE', key: btoa(`${folder}/`), range_end: btoa(`${folder}0`) };
      await web.call('auth/role/grant', { name: 'ann', perm });
    }
    await web.call('auth/enable', {});
    await web.logIn('root', 'tulip');
    await web.open('#/keys?folder=in/&tab=history');
    await web.page.getByRole('textbox', { name: 'User' }).fill('ann');
    await web.page.getByRole('textbox', { name: 'Password' }).fill('tulip');
    await web.click('Log in');
    await web.button('Undo…').first().click();
    await web.button('Undo 2').waitFor();
    expect(await web.page.getByText('copies remain').count()).toBe(0);
    await web.confirm('Undo 2');
    await web.click('OK');
    expect([await web.count('in/'), await web.count('out/')]).toEqual([2, 0]);
    await web.page.locator('.revisions > li', { hasText: '1 deleted' }).getByRole('button', { name: 'Undo…' }).click();
    await see('copies remain under their new names, which this undo cannot delete: 1');
    await web.picture('undo-copies');
  });
});
