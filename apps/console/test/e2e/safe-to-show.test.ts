import { findChromium, ServerProcess } from '@kontiki-tools/harness';
import { type Browser, chromium, type Locator } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { ConsolePage } from '../console-page.js';

const launchOptions = findChromium();

/** Every secret contains this, and nothing else does. */
const SECRET = 'hunter';

/** The steps build on each other. */
describe.skipIf(launchOptions === undefined)('a console on a shared screen', () => {
  let server: ServerProcess;
  let browser: Browser;
  let web: ConsolePage;

  beforeAll(async () => {
    const options = { kind: 'kontiki', flags: ['--bcrypt-cost=4', '--audit-log=audit.log'] } as const;
    [server, browser] = await Promise.all([ServerProcess.start(options), chromium.launch(launchOptions)]);
    web = await ConsolePage.create(browser, server.clientUrl);
    for (const version of [1, 2]) await web.put('shop/db_password', `${SECRET}${version}`);
    await web.put('shop/db_host', 'db.internal');
    await web.put('shop/db_url', `postgres://shop:${SECRET}3@db.internal/shop`);
    await web.put('shop/mail.json', `{"user":"shop","password":"${SECRET}4"}`);
  }, 180_000);

  afterAll(async () => {
    await browser?.close();
    await server?.dispose();
  });

  const row = (text: string): Locator => web.page.locator('tbody tr', { hasText: text }).last();

  /** Checks that no text or attribute has a secret until a click in that place, nor after the next one. */
  async function expectHidden(place: Locator, value: string, picture: string): Promise<void> {
    await place.waitFor();
    await web.page.locator('.loading').first().waitFor({ state: 'detached' });
    expect(await web.page.content()).not.toContain(SECRET);
    expect(await web.violations()).toEqual([]);
    await web.picture(picture);
    await place.getByRole('button', { name: /^Show/ }).first().click();
    await place.getByText(value).waitFor();
    await web.picture(`${picture}-shown`);
    await place.getByRole('button', { name: /^Hide/ }).click();
    await expect.poll(() => web.page.content()).not.toContain(SECRET);
  }

  it('hides secrets in a folder and in the results of a search', async () => {
    await web.open('#/keys?folder=shop/');
    await expectHidden(row('db_password'), `${SECRET}2`, 'folder');
    expect(await row('db_host').textContent()).toContain('db.internal');
    await web.open('#/keys?find=shop&tab=found');
    await expectHidden(row('shop/mail.json'), `${SECRET}4`, 'found');
  });

  it('hides secrets in the history, and in the plans of a restore and an import', async () => {
    const { page } = web;
    // Only the version that was replaced has a password.
    await web.put('shop/db_url', 'postgres://db.internal/shop');
    await web.open('#/keys?key=shop/db_url&tab=history');
    await expectHidden(page.locator('.change'), `${SECRET}3`, 'history-of-a-url');
    await web.open('#/keys?key=shop/db_password&tab=history');
    await expectHidden(page.locator('.change'), `${SECRET}2`, 'history');
    await page.locator('.versions button').last().click();
    await web.click('Restore this value');
    await expectHidden(page.locator('dialog tbody'), `${SECRET}2`, 'restore');
    await web.open('#/keys');
    await web.click('More');
    await page.getByRole('menuitem', { name: 'Import' }).click();
    const buffer = Buffer.from(`{"shop/apiKey":"${SECRET}5"}`);
    await page.locator('input[type=file]').setInputFiles({ name: 'a.json', mimeType: 'application/json', buffer });
    await expectHidden(page.locator('dialog tbody'), `${SECRET}5`, 'import');
    await page.keyboard.press('Escape');
  });

  it('hides secrets in live events and elections', async () => {
    await web.open('#/live');
    await web.page.getByText('Changes of keys appear here').waitFor();
    const lease = await web.grant(600);
    await web.put('shop/colour', 'green');
    await web.put(`shop/token/${BigInt(lease).toString(16)}`, `<b>${SECRET}6</b>`, lease);
    await expectHidden(row('shop/token'), `<b>${SECRET}6</b>`, 'events');
    await web.open('#/live?tab=leases');
    await expectHidden(web.page.locator('.queue'), `${SECRET}6`, 'election');
  });

  it('finds the keys that contain both words, and marks them', async () => {
    const { page } = web;
    await web.open('#/keys?find=host+SHOP');
    await expect.poll(() => page.getByRole('treeitem').allInnerTexts()).toEqual(['shop/db_host']);
    expect(await page.locator('mark').allInnerTexts()).toEqual(['shop', 'host']);
    await web.picture('two-words');
    await web.open('#/keys?find=green+colour&values=1');
    await expect.poll(() => page.getByRole('treeitem').allInnerTexts()).toEqual(['shop/colour']);
    await web.open('#/keys?find=shop/*_url*');
    await expect.poll(() => page.getByRole('treeitem').allInnerTexts()).toEqual(['shop/db_url']);
  });

  it('tells two clusters with the same member name apart, also on a phone', async () => {
    const other = await ServerProcess.start({ kind: 'kontiki' });
    onTestFinished(() => other.dispose());
    const second = await ConsolePage.create(browser, other.clientUrl);
    await second.page.setViewportSize({ width: 390, height: 780 });
    for (const each of [web, second]) {
      await each.open('#/keys');
      await each.page.locator('.keys').waitFor();
      for (const part of [new URL(each.url).host, await anonymousClusterId(each.url)]) {
        expect(await each.page.locator('.top').getByText(part).isVisible()).toBe(true);
        await expect.poll(() => each.page.title()).toContain(part);
      }
    }
    await second.picture('phone');
    await second.page.context().close();
  });

  it('offers compaction last, and only to a revision that was entered', async () => {
    const { page } = web;
    await web.open('#/cluster');
    await web.button('Compact').waitFor();
    expect(await page.locator('.tasks button').last().textContent()).toBe('Compact');
    await page.locator('.tasks').scrollIntoViewIfNeeded();
    await web.picture('maintenance');
    await web.click('Compact');
    const field = page.getByRole('dialog').getByRole('spinbutton');
    expect(await field.inputValue()).toBe('');
    await web.picture('compact');
    await page.keyboard.press('Enter');
    await field.fill('3');
    await web.confirm('Compact');
    await page.getByRole('dialog').waitFor({ state: 'detached' });
    expect(await (await fetch(`${web.url}/console/revisions.json`)).json()).toMatchObject({ oldest: 3 });
  });

  it('names the cluster before the login, and offers to disable authentication last', async () => {
    const { page } = web;
    for (const name of ['root', 'ann']) {
      await web.call('auth/user/add', { name, password: 'pw' });
      await web.call('auth/user/grant', { user: name, role: 'root' });
    }
    await web.call('auth/enable', {});
    await web.logIn('ann', 'pw');
    await web.put('shop/colour', 'red');
    await expect(web.logIn('eve', 'guess')).rejects.toThrow();
    // More than one step of a search returns.
    for (let i = 0; i < 250; i++) await web.logIn('ann', 'pw');
    await web.open('#/access');
    await page.reload();
    await page.getByLabel('User').fill('root');
    const header = await page.locator('.top').textContent();
    await web.picture('login');
    await page.getByLabel('Password').fill('pw');
    await page.keyboard.press('Enter');
    await page.locator('table.log').waitFor();
    expect(await page.locator('main button:visible').last().textContent()).toBe('Disable authentication');
    // Without a login, the page says only what any client is told.
    expect(header).toContain(await anonymousClusterId(web.url));
  });

  it('lists successful logins only on request, and all logins with user and address', async () => {
    const { page } = web;
    const cells = (at: number): Promise<string[]> =>
      page.locator('table.log tbody tr').nth(at).locator('td').allInnerTexts();
    const address = expect.stringContaining('127.0.0.1');
    expect(await cells(0)).toEqual(expect.arrayContaining(['eve', address, 'Auth/Authenticate']));
    expect(await cells(1)).toEqual(expect.arrayContaining(['ann', address, 'KV/Put']));
    expect(await web.violations()).toEqual([]);
    await page.setViewportSize({ width: 1280, height: 1700 });
    await web.picture('access');
    await page.getByLabel('Successful logins').check();
    await expect.poll(() => cells(0)).toEqual(expect.arrayContaining(['root', address, 'Auth/Authenticate']));
    await web.picture('access-logins');
    await page.getByLabel('Successful logins').uncheck();
    await page.locator('.card', { hasText: 'Audit log' }).getByRole('searchbox').fill('authenticate ann');
    await expect.poll(() => cells(0)).toEqual(expect.arrayContaining(['ann', 'Auth/Authenticate']));
    await page.setViewportSize({ width: 390, height: 1700 });
    await page.locator('table.log .if-narrow').getByText('127.0.0.1').first().waitFor();
    await web.picture('access-phone');
    expect(web.complaints).toEqual([]);
  });
});

/** The first digits of the id in a response that needs no login. */
async function anonymousClusterId(url: string): Promise<string> {
  const response = await fetch(`${url}/v3/auth/status`, { method: 'POST', body: '{}' });
  const { header } = (await response.json()) as { readonly header: { readonly cluster_id: string } };
  return BigInt(header.cluster_id).toString(16).slice(0, 8);
}
