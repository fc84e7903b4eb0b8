import { execFileSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { Cluster, findChromium, repositoryRoot, ServerProcess } from '@kontiki-tools/harness';
import { type Browser, chromium } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { ConsolePage } from '../console-page.js';

const launchOptions = findChromium();

describe.skipIf(launchOptions === undefined)('what the console says about a change', () => {
  let server: ServerProcess;
  let browser: Browser;
  let web: ConsolePage;

  /** A restored member, whose history is compacted and whose revisions are long. */
  beforeAll(async () => {
    [server, browser] = await Promise.all([ServerProcess.start({ kind: 'kontiki' }), chromium.launch(launchOptions)]);
    await open('');
    for (const value of ['{"x":1,"y":2}', '{"x":1}']) await web.put('app/a.json', value);
    const program = join(repositoryRoot, 'apps/ctl/bin/kontikictl.js');
    const snapshot = (...args: readonly string[]) =>
      execFileSync(process.execPath, [program, 'snapshot', ...args], { cwd: server.directory, stdio: 'pipe' });
    snapshot('save', 'db', `--endpoints=${server.endpoint}`, '--dial-timeout=60s');
    await server.stop();
    rmSync(server.dataDirectory, { recursive: true });
    snapshot('restore', 'db', `--data-dir=${server.dataDirectory}`, '--bump-revision=12000000000', '--mark-compacted');
    await server.startAgain();
    await web.put('app/b', 'b'.repeat(12_345));
  }, 180_000);

  afterAll(async () => {
    await browser?.close();
    await server?.dispose();
  });

  async function open(path: string, url: string = server.clientUrl): Promise<void> {
    await web?.page.context().close();
    web = await ConsolePage.create(browser, url);
    if (path !== '') await web.open(path);
  }

  const see = (text: string): Promise<void> => web.page.getByText(text).filter({ visible: true }).first().waitFor();

  it('does not show a version as an addition if the one before is compacted', async () => {
    await open('#/keys?key=app/a.json&tab=history');
    await web.page.locator('.history .diff').waitFor();
    expect(await web.page.locator('.added').count()).toBe(0);
    for (const text of ['was compacted', 'time unknown', 'author unknown', '--audit-log']) await see(text);
    await web.picture('compacted');
  });

  it('says that there are no versions only after reading the history', async () => {
    await open('');
    await web.page.routeWebSocket(/watch/, () => {});
    const read = web.page.waitForResponse(/revisions/);
    await web.open('#/keys?key=app/b&tab=history');
    await read;
    await web.page.waitForLoadState('networkidle');
    expect(await web.page.getByText('No versions').count()).toBe(0);
    await open('#/keys?key=never&tab=history');
    await see('No versions');
  });

  it.each([
    ['folder=app/', '.data td.if-large'],
    ['key=app/b&tab=history', '.versions button'],
    ['key=app/b&rev=12000000004', '.time-label'],
  ])('has room for long revisions at %s', async (query, selector) => {
    await open(`#/keys?${query}`);
    const element = web.page.locator(selector, { hasText: '12000000004' });
    expect(await element.evaluate((each) => each.scrollWidth - each.clientWidth)).toBe(0);
    await web.picture(`long${selector.split(' ')[0]}`);
  });

  it('imports into the open folder', async () => {
    await open('#/keys?folder=app/');
    await web.click('More');
    await web.page.getByRole('menuitem', { name: 'Import' }).click();
    expect(await web.page.getByLabel('Prefix for all keys').inputValue()).toBe('app/');
    const file = { name: 'a.json', mimeType: 'text/plain', buffer: Buffer.from('{"app/c":"1"}') };
    await web.page.locator('input[type=file]').setInputFiles(file);
    await see('would have it twice');
    await web.picture('import-folder');
  });

  it('shows the difference before it saves, and no shortcut saves invalid JSON', async () => {
    await open('#/keys?key=app/a.json');
    const { page } = web;
    await web.click('Edit');
    await web.write('{"x":');
    await page.keyboard.press('Control+s');
    await see('not valid JSON');
    expect(await page.getByRole('dialog').count()).toBe(1);
    await page.locator('dialog .added').waitFor();
    await web.picture('review-invalid');
    for (const key of ['Control+s', 'Enter']) await page.keyboard.press(key);
    await web.write('{"x":2}');
    await web.click('Save');
    await page.locator('dialog .added', { hasText: '2' }).waitFor();
    await web.picture('review');
    expect([await web.stored('app/a.json'), await web.violations()]).toEqual(['{"x":1}', []]);
    await page.keyboard.press('Enter');
    await web.button('Edit').waitFor();
    expect(await web.stored('app/a.json')).toBe('{"x":2}');
    await web.act('Upload another value');
    await page
      .locator('input[type=file]')
      .setInputFiles({ name: 'a', mimeType: 'text/plain', buffer: Buffer.from('{"x":3}') });
    await page.locator('dialog .added', { hasText: '3' }).waitFor();
    await web.picture('upload-difference');
  });

  it('searches in the editor, and shows that indenting changes the bytes', async () => {
    await web.put('app/wide.json', JSON.stringify({ ...Array.from({ length: 500 }, () => 1), last: true }));
    await open('#/keys?key=app/wide.json');
    const { page } = web;
    await web.click('Edit');
    await web.click('Indent');
    await page.locator('.cm-line').nth(5).click();
    await page.keyboard.press('Control+f');
    await page.getByLabel('Find').pressSequentially('last');
    await page.keyboard.press('Enter');
    await page.locator('.cm-searchMatch-selected').waitFor();
    await web.picture('editor-search');
    expect(await web.violations()).toEqual([]);
    await page.keyboard.press('Escape');
    await page.keyboard.insertText('final');
    await web.click('Save');
    await page.locator('dialog .removed', { hasText: '{"0":1,"1":1' }).waitFor();
    await web.picture('review-indent');
    await page.getByLabel('as stored').uncheck();
    await expect.poll(() => page.locator('dialog .added').count()).toBe(1);
    await web.confirm('Keep editing');
    await web.click('Cancel');
  });

  it('warns in the banner while a prefix is at its quota', async () => {
    await open('');
    await web.put('full/a', '1');
    await web.call('quota/set', { quota: { prefix: btoa('full/'), maxKeys: 1 } });
    await web.open('#/cluster');
    await see('1 of 1');
    expect(await web.page.locator('.health.warning').allInnerTexts()).toEqual([
      expect.stringContaining('full/ (100%)'),
    ]);
    await web.picture('quota-banner');
  });

  it('names who deleted a key through another member, and the members that it did not search', async () => {
    const env = (name: string) => (name === 'm3' ? {} : { ETCD_AUDIT_LOG: 'audit.log' });
    const cluster = await Cluster.start({ size: 3, kind: 'kontiki', env, flags: ['--bcrypt-cost=4'] });
    onTestFinished(() => cluster.dispose());
    const through = async (member: string, user?: string): Promise<void> => {
      await open('', cluster.member(member).process.clientUrl);
      if (user !== undefined) await web.logIn(user, 'pw');
    };
    await through('m3');
    await web.put('team/a', '0');
    for (const name of ['root', 'ann', 'bob']) {
      await web.call('auth/user/add', { name, password: 'pw' });
      await web.call('auth/user/grant', { user: name, role: 'root' });
    }
    await web.call('auth/user/add', { name: 'robot', options: { no_password: true } });
    await web.call('auth/enable', {});
    await through('m1', 'ann');
    await web.put('team/a', '1');
    await through('m2', 'bob');
    await web.call('kv/deleterange', { key: btoa('team/'), range_end: btoa('team0') });
    await through('m1', 'ann');
    await web.call('kv/txn', {
      compare: [{ key: btoa('team/a'), target: 'MOD', mod_revision: 3 }],
      success: [{ request_put: { key: btoa('team/a') } }],
    });

    const { page } = web;
    await web.open('#/access');
    await page.getByLabel('User').fill('root');
    await page.getByLabel('Password').fill('pw');
    await page.keyboard.press('Enter');
    const audit = page.locator('.card', { hasText: 'Audit log' });
    await audit.getByRole('searchbox').fill('team/a');
    const users = () => audit.locator('td[title]').allInnerTexts();
    await expect.poll(users, { timeout: 30_000 }).toEqual(['ann', 'bob', 'ann']);
    for (const text of ['m3 Not searched: it keeps no audit log', 'No change (comparison failed)']) await see(text);
    await audit.locator('table').scrollIntoViewIfNeeded();
    await audit.getByRole('searchbox').fill('team/a bob');
    await audit.getByLabel('From').fill('2020-01-01T00:00');
    await expect.poll(users, { timeout: 30_000 }).toEqual(['bob']);
    await audit.locator('table').scrollIntoViewIfNeeded();
    await web.picture('audit');
    await audit.getByLabel('Before').fill('2020-01-02T00:00');
    await see('No call matches');
    await page.getByRole('button', { name: /robot/ }).last().click();
    await page.getByRole('menuitem', { name: 'Password' }).click();
    for (const label of ['Password', 'Type it again'])
      await page.locator('dialog').getByLabel(label, { exact: true }).fill('new');
    await web.confirm('Save');
    await see('does not log in');
    await web.picture('no-password');
    await web.confirm('Cancel');
    await web.open('#/keys?key=team/a&tab=history');
    await see('by bob');
    expect(await page.locator('.versions button > :last-child').allInnerTexts()).toEqual([
      'by bob',
      'by ann',
      'author unknown',
    ]);
    await web.put('team/a', '2');
    await expect.poll(() => page.getByText('by ann').count(), { timeout: 30_000 }).toBe(2);
    const times = (selector: string) =>
      page.locator(selector).evaluateAll((all) => all.map((each) => each.getAttribute('datetime')));
    const history = await times('.versions time');
    expect(history).toEqual(history.toSorted().reverse());
    expect(new Set(await times('.facts time'))).toEqual(new Set([history[0]]));
    await web.picture('authors');
    expect(web.complaints).toEqual([]);
  });
});
