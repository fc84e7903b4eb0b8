import { readFileSync } from 'node:fs';
import { Cluster, findChromium } from '@kontiki-tools/harness';
import { type Browser, chromium } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { ConsolePage } from '../console-page.js';

const launchOptions = findChromium();

const numbered = (prefix: string, count: number): Record<string, string> =>
  Object.fromEntries(Array.from({ length: count }, (_, i) => [`${prefix}${1000 + i}`, 'v']));

/** The last steps have authentication, and the very last no quorum. */
describe.skipIf(launchOptions === undefined)('the console with awkward data, few rights and no quorum', () => {
  let cluster: Cluster;
  let browser: Browser;
  let web: ConsolePage;

  beforeAll(async () => {
    const options = { size: 2, kind: 'kontiki', flags: ['--bcrypt-cost=4'] } as const;
    [cluster, browser] = await Promise.all([Cluster.start(options), chromium.launch(launchOptions)]);
    web = await ConsolePage.create(browser, (await cluster.waitForLeader()).process.clientUrl);
    await web.page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  }, 180_000);

  afterAll(async () => {
    await browser?.close();
    await cluster?.dispose();
  });

  async function choose(file: string): Promise<void> {
    const buffer = Buffer.from(file, 'latin1');
    await web.page.locator('input[type=file]').setInputFiles({ name: 'a.json', mimeType: 'application/json', buffer });
  }

  async function openImport(): Promise<void> {
    await web.open('#/keys');
    await web.page.reload();
    await web.click('More');
    await web.page.getByRole('menuitem', { name: 'Import…' }).click();
  }

  it('refuses a file that it cannot import whole and as it is', async () => {
    await openImport();
    await choose('{\r\n"city": "Z\xfcrich"}');
    await web.page.getByText('line 2: the file is neither UTF-8 nor UTF-16').waitFor();
    await choose(JSON.stringify({ ...numbered('small/', 150), z: 'x'.repeat(2e6) }));
    await web.page.getByText('writing z takes').waitFor();
    await choose('[{"key": "listed", "value": "YQ=="}]');
    await web.page.getByText('the values can be text or base64').waitFor();
    await web.page.getByLabel('Format').selectOption('consul');
    await web.confirm('Write 1');
    await expect.poll(() => web.stored('listed')).toBe('a');
  });

  it('shows the values of an import, names a key that has changed since, and goes on with it', async () => {
    const { page } = web;
    await web.put('imp/changed', 'earlier');
    await openImport();
    await choose(JSON.stringify({ imp: { 'C:\\app\\x64': 'path', changed: 'later', ...numbered('z', 300) } }));
    await page.getByRole('cell', { name: 'earlier' }).waitFor();
    await page.getByRole('cell', { name: 'later' }).waitFor();
    await web.picture('import');
    expect(await web.violations()).toEqual([]);
    await web.put('imp/z1200', 'theirs');
    await web.confirm('Write 302');
    await page.getByText('Written: 0 of 302').waitFor();
    await page.getByText('imp/z1200 was created').waitFor();
    await web.confirm("Overwrite them: the others' changes are lost");
    await page.getByText('Written: 302 of 302').waitFor();
    expect([await web.stored('imp/z1200'), await web.stored('imp/z1299')]).toEqual(['v', 'v']);
    expect(await web.stored('imp/C:\\app\\x64')).toBe('path');
  });

  it('exports the keys of now, not those of when the folder was opened', async () => {
    const { page } = web;
    await web.put('out/a', 'stale');
    await web.open('#/keys?folder=out/');
    await page.getByText('Keys: 1').waitFor();
    await web.put('out/a', 'fresh');
    const [download] = await Promise.all([page.waitForEvent('download'), web.click('Export')]);
    const file = readFileSync(await download.path(), 'utf8');
    expect(file).toContain('fresh');
    await page.getByText(`Exported at revision ${JSON.parse(file).revision}`).waitFor();
    await web.picture('export');
  });

  it.each([
    ['[main]\r\nport=80\r\n', '[main]\r\nport=80\r\na\r\nb'],
    ['\xef\xbb\xbfa\r\nb\nc\rd', '\xef\xbb\xbfa\r\nb\nc\rda\nb'],
  ])('keeps the line ends of %j in the editor', async (before, after) => {
    const key = `ends/${before.length}`;
    await web.put(key, before);
    await web.open(`#/keys?key=${key}`);
    await web.click('Edit');
    await web.page.locator('.cm-content').click();
    for (const pressed of ['Control+End', 'a', 'Enter', 'b']) await web.page.keyboard.press(pressed);
    await web.picture('editor');
    await web.save();
    await web.button('Edit').waitFor();
    expect(await web.stored(key)).toBe(after);
  });

  it('copies and downloads the value, not how it is shown', async () => {
    const { page } = web;
    const copied = async (key: string, value: string): Promise<string> => {
      await web.put(key, value);
      await web.open(`#/keys?key=${key}`);
      await page.getByRole('heading', { name: key }).waitFor();
      await page.locator('.value-frame').getByRole('button', { name: 'Copy' }).click();
      await web.button('Copied').waitFor();
      return page.evaluate('navigator.clipboard.readText()');
    };
    expect(await copied('compact', '{"a":1}')).toBe('{"a":1}');
    expect(await copied('binary', '\xff\0')).toBe('/wA=');
    await web.picture('binary');
    const [download] = await Promise.all([page.waitForEvent('download'), web.click('Download')]);
    expect(readFileSync(await download.path(), 'latin1')).toBe('\xff\0');
  });

  it('shows deeply nested JSON', async () => {
    await web.put('deep', '['.repeat(30_000) + ']'.repeat(30_000));
    await web.open('#/keys?key=deep');
    await web.page.locator('pre.value', { hasText: '[[[[' }).waitFor();
  });

  it('has one line for each slow request and each call in the audit log', async () => {
    const { page } = web;
    const keys = Object.keys(numbered('some/long/name/', 100));
    const line = (number: number) => ({
      number,
      time: number,
      tookMs: 900,
      method: 'KV/Txn',
      keys,
      content: `${keys}`,
    });
    const lines = Array.from({ length: 500 }, (_, i) => line(i));
    await page.route(/(slow|audit-search)\.json/, (route) => route.fulfill({ json: { lines, requests: lines } }));
    for (const name of ['cluster', 'access']) {
      await web.open(`#/${name}`);
      await page.getByRole('heading', { name: name === 'access' ? 'Audit log' : 'Slowest' }).waitFor();
      const row = page.locator('table.log tbody tr').first();
      await row.scrollIntoViewIfNeeded();
      expect((await row.boundingBox())!.height).toBeLessThan(50);
      expect(await page.evaluate(`document.documentElement.scrollHeight`)).toBeLessThan(2000);
      await row.locator('summary:visible').click();
      expect((await row.boundingBox())!.height).toBeGreaterThan(50);
      await web.picture(name);
    }
    await page.unrouteAll();
  });

  it('follows a key in more tabs than the browser has connections for', async () => {
    await web.put('followed', 'first');
    const tabs = [];
    try {
      for (let i = 0; i < 4; i++) {
        const tab = await web.page.context().newPage();
        tabs.push(tab);
        await tab.goto(`${web.url}/console/#/keys?key=followed&tab=history`);
        await tab.locator('.diff', { hasText: 'first' }).waitFor();
      }
      await web.put('followed', 'second');
      for (const tab of tabs) await tab.locator('.diff', { hasText: 'second' }).waitFor();
    } finally {
      for (const tab of tabs) await tab.close();
    }
  });

  it('shows a user her keys, and offers only what she may do', async () => {
    const { page } = web;
    for (const key of ['team/a/port', 'team/b/secret', 'team/c/port']) await web.put(key, '80');
    for (const name of ['root', 'ann']) {
      await web.call('auth/user/add', { name, password: 'tulip' });
      await web.call('auth/role/add', { name });
      await web.call('auth/user/grant', { user: name, role: name });
    }
    for (const [permType, folder] of Object.entries({ READWRITE: 'team/a', READ: 'team/c' })) {
      const perm = { permType, key: btoa(`${folder}/`), range_end: btoa(`${folder}0`) };
      await web.call('auth/role/grant', { name: 'ann', perm });
    }
    await web.call('auth/enable', {});
    await web.logIn('root', 'tulip');
    await web.open('#/keys?key=team/c/port');
    await page.reload();
    await page.getByRole('textbox', { name: 'User' }).fill('ann');
    await page.getByRole('textbox', { name: 'Password' }).fill('tulip');
    await web.click('Log in');
    await page.getByRole('treeitem', { name: 'port' }).waitFor();
    expect((await page.getByRole('treeitem').allInnerTexts()).join(' ').match(/\w+\/?/g)).toEqual([
      // Only the folders that she may read have a count.
      'team/',
      'a/',
      '1',
      'c/',
      '1',
      'port',
    ]);
    // The watch has her token.
    await web.put('team/c/port', '81');
    await page.locator('pre.value', { hasText: '81' }).waitFor();
    expect(await page.getByText(/^(Edit|Delete|Access)$/).count()).toBe(0);
    await web.picture('limited-keys');
    expect(await web.violations()).toEqual([]);
    await web.open('#/keys?key=team/a/port');
    await web.button('Edit').waitFor();

    await web.open('#/keys?tab=usage');
    await expect.poll(() => page.locator('.data tbody th').allInnerTexts()).toEqual(['team/c/', 'team/a/']);

    await web.open('#/live');
    await page.getByText('Changes of keys appear here').waitFor();
    await web.put('team/a/new', '');
    await page.getByRole('cell', { name: 'team/a/new' }).waitFor();
    await web.picture('limited-live');
    await web.open('#/cluster');
    await page.getByText('Operations per second').waitFor();
    expect(await page.getByText(/^(Compact|Add a member)$|permission/).count()).toBe(0);
  });

  it('keeps her login over a reload, but nowhere in the browser, and not for another tab', async () => {
    const { page } = web;
    await web.open('#/keys?key=team/c/port');
    await page.reload();
    await page.locator('pre.value', { hasText: '81' }).waitFor();
    expect(await page.evaluate('sessionStorage.length + localStorage.length')).toBe(0);
    expect(await page.context().cookies()).toEqual([]);
    const tab = await page.context().newPage();
    await tab.goto(page.url());
    await tab.getByText('This cluster has authentication enabled').waitFor();
    await tab.close();
  });

  it('says that the quorum is lost, to who is logged in and although nobody can log in', async () => {
    const { page } = web;
    const other = cluster.members.find(({ process }) => process.clientUrl !== web.url)!;
    await other.kill();
    await page.reload();
    await page.getByText('You see the keys as this member has them').waitFor();
    await page.locator('pre.value', { hasText: '81' }).waitFor();
    await web.click('Log out (ann)');
    await page.reload();
    await page.getByText(`No connection to ${other.name}`).waitFor();
    await page.getByText('There is no leader').waitFor();
    await page.getByText(/nobody can log in/i).waitFor();
    await web.picture('no-quorum');
    expect(await web.violations()).toEqual([]);
  });

  it('broke no rule of its policy', () => {
    expect(web.complaints).toEqual([]);
  });
});
