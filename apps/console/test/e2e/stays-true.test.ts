import { Agent, request } from 'node:http';
import { findChromium, ServerProcess } from '@kontiki-tools/harness';
import { type Browser, chromium } from 'playwright-core';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { ConsolePage } from '../console-page.js';

const launchOptions = findChromium();

/** The last steps have authentication. */
describe.skipIf(launchOptions === undefined)('the console drops nothing silently, and keeps no old error', () => {
  let server: ServerProcess;
  let browser: Browser;
  let web: ConsolePage;

  beforeAll(async () => {
    const options = { kind: 'kontiki', flags: ['--bcrypt-cost=4', '--audit-log=audit.log'] } as const;
    [server, browser] = await Promise.all([ServerProcess.start(options), chromium.launch(launchOptions)]);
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

  const see = (text: string | RegExp) => web.page.getByText(text).filter({ visible: true }).first().waitFor();
  const gone = (text: string) => web.page.getByText(text).first().waitFor({ state: 'detached' });
  const remove = (key: string) => web.call('kv/deleterange', { key: btoa(key) });

  async function logIn(name: string): Promise<void> {
    await web.page.getByRole('textbox', { name: 'User' }).fill(name);
    await web.page.getByRole('textbox', { name: 'Password' }).fill('tulip');
    await web.click('Log in');
  }

  it('shows its own delete as one in the audit log, and finds it by that word', async () => {
    await web.put('audited', 'v');
    await web.open('#/keys?key=audited');
    await web.act('Delete…');
    await web.page
      .getByRole('dialog')
      .getByRole('button', { name: /^Delete/ })
      .click();
    await see('Deleted: 1 of 1');
    await web.open('#/access');
    await see('delete audited');
    await web.page.locator('table.log').scrollIntoViewIfNeeded();
    await web.picture('audit');
    await web.page.locator('.card', { hasText: 'Audit log' }).getByRole('searchbox').fill('delete audited');
    const rows = web.page.locator('table.log tbody tr');
    await expect.poll(() => rows.allInnerTexts()).toEqual([expect.stringContaining('Deleted: 1')]);
  });

  it('lists its own connections only on request', async () => {
    await web.call('kv/range', { key: btoa('a') });
    await web.open('#/live?tab=clients');
    await see('Clients: ');
    expect(await web.page.getByRole('cell', { name: 'Mozilla' }).count()).toBe(0);
    await web.picture('clients');
    await web.page.getByLabel('connections of this browser').check();
    await see('Mozilla');
  });

  it('sorts clients by their recent requests or bytes', async () => {
    const send = (agent: string, value: string) =>
      new Promise((resolve, reject) => {
        const options = { method: 'POST', agent: agents[agent], headers: { 'user-agent': agent } };
        request(`${web.url}/v3/kv/put`, options, (response) => response.resume().on('end', resolve))
          .on('error', reject)
          .end(JSON.stringify({ key: btoa(agent), value: btoa(value) }));
      });
    const agents: Record<string, Agent> = {
      bulky: new Agent({ keepAlive: true }),
      chatty: new Agent({ keepAlive: true }),
    };
    const first = async () => {
      await send('bulky', 'v'.repeat(100_000));
      for (let i = 0; i < 20; i++) await send('chatty', 'v');
      return web.page.locator('table.log tbody tr').first().textContent();
    };
    await web.open('#/live?tab=clients');
    await expect.poll(first).toContain('chatty');
    await web.picture('clients-sorted');
    await web.page.getByRole('radio', { name: 'Bytes/s' }).press('Space');
    await expect.poll(first).toContain('bulky');
    for (const agent of Object.values(agents)) agent.destroy();
  });

  it("opens an event's own value, and returns to the paused list", async () => {
    await web.open('#/live?prefix=seen/');
    await see('Changes of keys appear here');
    await web.put('seen/a', 'earlier');
    await see('earlier');
    await web.click('Pause');
    await web.put('seen/a', 'later');
    await web.page.getByRole('link', { name: 'seen/a' }).click();
    await web.page.locator('pre.value', { hasText: 'earlier' }).waitFor();
    await web.put('seen/b', 'while away');
    await web.page.goBack();
    await web.click('Continue (2 waiting)');
    await see('while away');
  });

  it('says which events it lacks', async () => {
    await web.open('#/live');
    await see('Changes of keys appear here');
    await web.open('#/cluster');
    await see('Operations per second');
    const { header } = (await web.put('missed', 'v')) as { header: { revision: string } };
    await web.call('kv/compaction', { revision: header.revision });
    await web.page.goBack();
    await see(`–${header.revision} may be missing`);
    await web.putAll(Array.from({ length: 2100 }, (_, i) => `flood/${i}`));
    await see('the export lack: 100');
    await web.picture('events');
  });

  it('reads keys, an earlier revision and histories again when the member responds again', async () => {
    const { header } = (await web.put('again/a', 'first')) as { header: { revision: string } };
    await web.open('#/cluster');
    const [past, history, folder] = [
      `folder=again/&rev=${header.revision}`,
      'key=again/a&tab=history',
      'folder=again/&tab=history',
    ];
    for (const query of [past, history, folder]) {
      await web.page.route(/keys\.json|revisions\.json|kv\/range/, (route) => route.abort());
      await web.open(`#/keys?${query}`);
      await web.page.locator('.selected').getByText('does not respond').first().waitFor();
      await web.page.unrouteAll();
      await gone('does not respond');
    }
  });

  it('narrows an open list of deleted keys to the prefix', async () => {
    await web.putAll(['left/a', 'right/a']);
    for (const key of ['left/a', 'right/a']) await remove(key);
    await web.open('#/keys');
    await web.click('More');
    await web.page.getByRole('menuitem', { name: 'Deleted keys' }).click();
    await see('right/a');
    await web.page.getByLabel('Prefix').fill('left/');
    await expect.poll(() => web.page.locator('.revisions a').allInnerTexts()).toEqual(['left/a']);
  });

  it('ends a lock from its row, and names what ends with it', async () => {
    await web.put('locks/job/ff', '', await web.grant(900, '255'));
    await web.put('workers/7', '', '255');
    await web.put('locks/job/fe', '', await web.grant(900, '254'));
    await web.open('#/live?tab=leases');
    await web.page.getByRole('columnheader', { name: 'Requested at' }).waitFor();
    await web.picture('locks');
    await web.page.getByRole('row', { name: 'holds it' }).getByRole('button', { name: 'End…' }).click();
    await web.page.getByRole('dialog', { name: 'lease ff' }).getByText('workers/7').waitFor();
    await web.picture('revoke');
    expect(await web.violations()).toEqual([]);
    await web.confirm('Revoke');
    await gone('waits, place 1');
    expect([await web.stored('locks/job/ff'), await web.stored('locks/job/fe')]).toEqual([undefined, '']);
  });

  it('asks about leased keys and a doubtful format, for each file that is imported', async () => {
    const choose = (name: string, text: string) =>
      web.page.locator('input[type=file]').setInputFiles({ name, mimeType: '', buffer: Buffer.from(text) });
    const kvs = [
      { key: btoa('lock'), create_revision: 2, mod_revision: 2, version: 1, value: 'dg==', lease: 7 },
      { key: btoa('port'), create_revision: 3, mod_revision: 3, version: 1, value: 'dg==' },
    ];
    await web.open('#/keys');
    await web.click('More');
    await web.page.getByRole('menuitem', { name: 'Import…' }).click();
    await choose('grafana.ini', '[mail]\nname = abc#def\n');
    await web.page.getByRole('button', { name: /^Read it as/ }).click();
    await web.button('Write 1').waitFor();
    await choose(
      'etcd.json',
      JSON.stringify({ header: { cluster_id: 1, member_id: 1, revision: 3, raft_term: 2 }, kvs, count: 2 }),
    );
    await see('had a lease, as locks');
    await web.picture('import-leased');
    await web.choose('Write them: they never expire');
    await web.button('Write 2').waitFor();
    await web.choose('Leave them out');
    await web.confirm('Write 1');
    await see('Written: 1 of 1');
    expect([await web.stored('lock'), await web.stored('port')]).toEqual([undefined, 'v']);
  });

  describe('with authentication', () => {
    const grant = (permType: string, folder: string) =>
      web.call('auth/role/grant', {
        name: 'ann',
        perm: { permType, key: btoa(`${folder}/`), range_end: btoa(`${folder}0`) },
      });

    beforeAll(async () => {
      const admin = await ConsolePage.create(browser, server.clientUrl);
      for (const name of ['root', 'ann']) {
        await admin.call('auth/user/add', { name, password: 'tulip' });
        await admin.call('auth/role/add', { name });
        await admin.call('auth/user/grant', { user: name, role: name });
      }
      await admin.call('auth/enable', {});
    });

    beforeEach(() => web.logIn('root', 'tulip'));

    it('explains a permission to write only, and notices the one to read', async () => {
      await web.put('inbox/letter', 'v');
      await grant('WRITE', 'inbox');
      await web.open('#/keys');
      await logIn('ann');
      await see('You may write inbox/…, but not read there');
      await see('no keys here that you may read');
      await web.picture('write-only');
      await grant('READWRITE', 'inbox');
      await web.page.getByRole('treeitem', { name: 'inbox/' }).waitFor();
    });

    it('follows events once it has the permission', async () => {
      await web.open('#/live?prefix=news/');
      await logIn('ann');
      await see('lacks the permission');
      await grant('READ', 'news');
      await gone('lacks the permission');
      await see('Changes of keys appear here');
      await web.put('news/a', 'granted');
      await see('granted');
    });

    it('has the events of the time between two logins', async () => {
      await web.open('#/live?prefix=inbox/');
      await logIn('ann');
      await see('Changes of keys appear here');
      await web.call('auth/user/changepw', { name: 'ann', password: 'tulip' });
      await web.open('#/keys');
      await see('Your login has ended');
      await web.put('inbox/b', 'meanwhile');
      await web.page.goBack();
      await logIn('ann');
      await see('meanwhile');
    });

    it('applies nothing of a refused save of roles, or says what it has applied', async () => {
      const { page } = web;
      const user = (name: string) => page.locator('.item', { has: page.locator(`strong:text-is("${name}")`) }).first();
      await web.call('auth/role/add', { name: 'brief' });
      await web.open('#/access');
      await logIn('root');
      await user('root').getByRole('button', { name: 'Roles' }).click();
      await page.getByRole('dialog').getByLabel('ann').check();
      await page.getByRole('dialog').getByLabel('root').uncheck();
      await web.confirm('Save');
      await page.getByRole('dialog').getByRole('alert').waitFor();
      expect(await web.call('auth/user/get', { name: 'root' })).toMatchObject({ roles: ['root'] });
      await page.getByRole('dialog').getByLabel('root').check();
      await page.getByRole('dialog').getByLabel('brief').check();
      await web.call('auth/role/delete', { role: 'brief' });
      await web.confirm('Save');
      await see('root now has the roles: root, ann. Not changed: brief.');
      await user('root').getByText('ann, root').waitFor();
      await web.picture('roles');
    });

    it('asks for no login after authentication is disabled', async () => {
      await web.open('#/keys');
      await logIn('ann');
      await web.button('Log out (ann)').waitFor();
      await web.call('auth/disable', {});
      await web.click('Log out (ann)');
      await web.page.getByRole('treeitem', { name: 'flood/' }).waitFor();
    });
  });
});
