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

  it('tells the deleted key of a rename from the written one in the audit log', async () => {
    await web.put('name/old', 'v');
    const put = { request_put: { key: btoa('name/new'), value: btoa('v') } };
    await web.call('kv/txn', { success: [put, { request_delete_range: { key: btoa('name/old') } }] });
    await web.open('#/access');
    await see('write name/new delete name/old');
    await web.page.locator('table.log').scrollIntoViewIfNeeded();
    await web.picture('audit-rename');
  });

  it('follows the users and roles of other clients, and a grant takes no permission away', async () => {
    await web.open('#/access');
    await web.button('Add a role').waitFor();
    await web.call('auth/role/add', { name: 'later' });
    await web.click('Grant');
    await web.call('auth/role/grant', { name: 'later', perm: { key: btoa('g/'), range_end: btoa('g0') } });
    await web.page.getByLabel('Prefix; empty means all keys').fill('g/');
    await web.choose('write');
    await see('It keeps what it has');
    await web.picture('grant');
    await web.confirm('Save');
    await web.page.getByRole('dialog').waitFor({ state: 'detached' });
    expect(await web.call('auth/role/get', { role: 'later' })).toMatchObject({ perm: [{ permType: 'READWRITE' }] });
    await web.call('auth/role/delete', { role: 'later' });
    await gone('all keys that begin with g/');
  });

  it('shows older versions of a key on request', async () => {
    for (let i = 0; i < 205; i++) await web.put('often', `version ${i}`);
    await web.open('#/keys?key=often&tab=history');
    const versions = web.page.locator('.versions button[aria-pressed]');
    await web.button('Show older versions').scrollIntoViewIfNeeded();
    await web.picture('older-versions');
    await web.click('Show older versions');
    await expect.poll(() => versions.count()).toBe(205);
    await versions.last().click();
    await see('version 0');
  });

  it('drops an error when the input that has caused it is changed', async () => {
    const problem = web.page.locator('.problem');
    const expectGone = async (name: string, change: () => Promise<unknown>): Promise<void> => {
      await problem.waitFor();
      await web.picture(`error-${name}`);
      await change();
      await expect.poll(() => problem.count()).toBe(0);
    };
    await web.put('errors/binary', '\xff');
    await web.open('#/keys?folder=errors/');
    const goTo = web.page.locator('.go-to');
    for (const change of [() => goTo.fill(''), () => web.open('#/keys?folder=errors/&rev=1')]) {
      await goTo.fill('99999999');
      await goTo.press('Enter');
      await expectGone('time', change);
    }
    await web.open('#/keys?folder=errors/');
    await web.act('Export as…');
    await web.choose('.env');
    await web.confirm('Download');
    await expectGone('export', () => web.choose('YAML'));
    await web.page.keyboard.press('Escape');
    await web.click('New key');
    const name = web.page.locator('.new-key input').first();
    await name.fill('errors/binary');
    await web.click('Save');
    await expectGone('new-key', () => name.fill('errors/other'));
    await web.click('Cancel');
  });

  it('drops the error of a snapshot when the member responds again', async () => {
    await web.open('#/cluster');
    const task = web.page.locator('.tasks li').first();
    await task.waitFor();
    await web.page.route(/members\.json|\/v3\//, (route) => route.abort());
    await task.getByRole('button').click();
    await task.locator('.problem').waitFor();
    await see('The other members may still respond');
    await web.page.unrouteAll();
    await task.getByText('All data of this member').waitFor();
  });

  it('says that the cluster works only while a majority responds', async () => {
    const { header, members } = await web.call<{ header: object; members: object[] }>('cluster/member/list', {});
    const others = [2, 3].map((id) => ({ ID: String(id), name: `m${id}` }));
    await web.page.route(/member\/list/, (route) =>
      route.fulfill({ json: { header, members: [...members, ...others] } }),
    );
    const own = await (await fetch(`${web.url}/console/members.json`)).json();
    let second: object = { isConnected: true, version: '0.7.0' };
    await web.page.route(/members\.json/, (route) =>
      route.fulfill({ json: { ...(own as object), 2: { name: 'm2', ...second }, 3: { name: 'm3' } } }),
    );
    await web.open('#/cluster');
    await see('the cluster works');
    // The member still takes itself for the leader, at first with an open connection to m2.
    second = { isConnected: true };
    for (const page of ['cluster', 'keys']) {
      await web.open(`#/${page}`);
      await see('No response from m2');
      await web.picture(`unconfirmed-${page}`);
      expect(await web.page.getByText('the cluster works.').count()).toBe(0);
    }
    second = {};
    await web.open('#/cluster');
    await see('There is no leader');
    await web.picture('minority');
    expect(await web.page.getByText('the cluster works.').count()).toBe(0);
  });

  it('fits long names of clients and of their keys into the page', async () => {
    const key = btoa('/registry/validatingadmissionpolicybindings/default');
    const watch = await fetch(`${web.url}/v3/watch`, {
      method: 'POST',
      headers: { 'user-agent': 'kube_apiserver/v1.36.0_linux_amd64_kubernetes/0123456789ab' },
      body: JSON.stringify({ create_request: { key } }),
    });
    await web.open('#/live?tab=clients');
    await see('kube_apiserver');
    await web.page.getByLabel('connections of this browser').check();
    await web.picture('clients-long');
    expect(await web.page.locator('.scroll').evaluate((each) => each.scrollWidth - each.clientWidth)).toBe(0);
    await watch.body!.cancel();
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
    await web.button('Continue (2 waiting)').waitFor();
    for (const name of ['Live', 'Cluster', 'Live']) await web.page.getByRole('link', { name, exact: true }).click();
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
