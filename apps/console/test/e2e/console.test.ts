import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { Cluster, findChromium, freePorts } from '@kontiki-tools/harness';
import { type Browser, chromium } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { ConsolePage } from '../console-page.js';

const launchOptions = findChromium();

/** Would run if a page rendered it as HTML. */
const MARKUP = '</pre><script>window.ran = 1</script><img src=x onerror="window.ran = 1">';

/** The steps build on each other. */
describe.skipIf(launchOptions === undefined)('the console of a cluster of three', () => {
  let cluster: Cluster;
  let browser: Browser;
  let web: ConsolePage;

  beforeAll(async () => {
    // Passwords are not what is tested here. The page is that of the leader, which a pause of a process must not depose.
    const options = { size: 3, kind: 'kontiki', flags: ['--bcrypt-cost=4', '--election-timeout=4000'] } as const;
    [cluster, browser] = await Promise.all([Cluster.start(options), chromium.launch(launchOptions)]);
    const leader = await cluster.waitForLeader();
    web = await ConsolePage.create(browser, leader.process.clientUrl);
  }, 180_000);

  afterAll(async () => {
    await browser?.close();
    await cluster?.dispose();
  });

  it('greets on an empty server, and leads through the first steps', async () => {
    const { page } = web;
    await web.open('');
    await page.getByText('This server has no keys yet').waitFor();
    // The preload link names the request that the page makes.
    const requested = `[...new Set(performance.getEntries().map(({ name }) => name).filter((name) => /keys.json/.test(name)))]`;
    expect(await page.evaluate(requested)).toHaveLength(1);
    expect(await web.violations()).toEqual([]);
    await web.click('Or write it here');
    await page.locator('pre.value', { hasText: 'hello' }).waitFor();

    // Changes are visible as they happen.
    await web.put('greeting', 'good evening');
    await page.locator('pre.value', { hasText: 'good evening' }).waitFor();
    await web.click('Edit');
    await web.write('good night');
    await web.save();
    await page.locator('pre.value', { hasText: 'good night' }).waitFor();

    await web.choose('History');
    await page.locator('.versions button').last().click();
    await web.choose('Difference to now');
    await page.locator('.diff .removed', { hasText: 'hello' }).waitFor();
    await page.locator('.diff .added', { hasText: 'good night' }).waitFor();
    expect(await web.violations()).toEqual([]);
    await web.picture('history');
    await web.click('Restore this value');
    await web.confirm('Restore 1');
    await expect.poll(() => web.stored('greeting')).toBe('hello');

    await web.choose('Access');
    await page.getByText('everybody who reaches this server may read and write this key').waitFor();
  });

  it('shows keys and values as text, whatever they contain', async () => {
    const { page } = web;
    await web.put(`notes/${MARKUP}`, MARKUP);
    await web.open(`#/keys?find=window.ran`);
    await page.getByRole('treeitem', { name: 'script' }).click();
    expect(await page.locator('pre.value').textContent()).toBe(MARKUP);
    await web.open('#/live');
    await page.getByText('Changes of keys appear here').waitFor();
    await web.put(MARKUP, MARKUP);
    await page.getByRole('cell', { name: 'onerror' }).first().waitFor();
    expect(await page.evaluate('typeof window.ran')).toBe('undefined');
    expect(await page.locator('main img, main script').count()).toBe(0);
    expect(await web.violations()).toEqual([]);
  });

  it('merges an edit with a change that was saved meanwhile', async () => {
    const { page } = web;
    await web.put('config/app.yaml', 'host: a\nport: 1\nlog: no');
    await web.open('#/keys?key=config/app.yaml');
    await web.click('Edit');
    await web.write('host: a\nport: 1\nlog: yes');
    expect(await web.violations()).toEqual([]);
    await web.put('config/app.yaml', 'host: b\nport: 1\nlog: no');
    await web.save();
    await page.getByText('The changes do not overlap').waitFor();
    await web.picture('merge');
    expect(await web.violations()).toEqual([]);
    expect(await web.stored('config/app.yaml')).toBe('host: b\nport: 1\nlog: no');
    await web.click('Use the merged text');
    await web.save();
    await page.locator('pre.value', { hasText: 'log: yes' }).waitFor();
    expect(await web.stored('config/app.yaml')).toBe('host: b\nport: 1\nlog: yes');
  });

  it('offers both sides as a whole if their merge does not end', async () => {
    const digits = (seed: number): string =>
      Array.from({ length: 200_000 }, () => (seed = (seed * 48_271) % 2_147_483_647) % 10).join('\n');
    await web.put('digits', digits(1));
    await web.open('#/keys?key=digits');
    await web.click('Edit');
    await web.write('mine');
    await web.put('digits', digits(2));
    await web.save();
    await web.click('Use the merged text');
    await web.save();
    await expect.poll(() => web.stored('digits')).toBe('mine');
  });

  it('keeps an edit in another format, and while another key is looked at', async () => {
    const { page } = web;
    await web.put('draft', 'before');
    await web.put('other', 'value');
    await web.open('#/keys?key=draft');
    await web.click('Edit');
    await web.write('after');
    await web.choose('Hex');
    await page.locator('.cm-content', { hasText: '61 66 74 65 72' }).waitFor();
    await web.open('#/keys?key=other');
    await page.locator('pre.value', { hasText: 'value' }).waitFor();
    await web.open('#/keys?key=draft');
    await web.choose('Text');
    await page.locator('.cm-content', { hasText: 'after' }).waitFor();
    await web.save();
    await expect.poll(() => web.stored('draft')).toBe('after');
  });

  it('imports a file after showing what it changes, exports and deletes a folder', async () => {
    const { page } = web;
    await web.open('#/keys');
    await web.click('More');
    // Chosen with the keyboard, by its first letter.
    await page.keyboard.press('i');
    await page.keyboard.press('Enter');
    const file = { 'config/app.yaml': 'host: c', 'config/new': { base64: '/w==' } };
    const buffer = Buffer.from(JSON.stringify(file));
    await page.locator('input[type=file]').setInputFiles({ name: 'a.json', mimeType: 'application/json', buffer });
    await page.getByText('New: 1').waitFor();
    expect(await web.stored('config/new')).toBeUndefined();
    await web.confirm('Write 2');
    await expect.poll(() => web.stored('config/new')).toBe('\xff');

    await page.getByRole('treeitem', { name: 'config/', exact: true }).click();
    const [download] = await Promise.all([page.waitForEvent('download'), web.click('Export')]);
    expect(download.suggestedFilename()).toBe('config_.json');
    await web.act('Delete all…');
    await web.confirm('Delete 2');
    await expect.poll(() => web.stored('config/new')).toBeUndefined();
  });

  it('has a table of a folder, which sorts, follows changes, and moves what is selected at once', async () => {
    const { page } = web;
    const names = (): Promise<string[]> => page.locator('.data tbody th').allInnerTexts();
    for (const [key, value] of Object.entries({ 't/a': 'short', 't/constructor': 'a longer one', 't/d/1': '' }))
      await web.put(key, value);
    await web.open('#/keys?folder=t/');
    await page.getByRole('row', { name: 'constructor a longer one 12 B' }).waitFor();
    await web.put('t/d/2', '');
    await page.getByRole('row', { name: 'd/ Keys: 2' }).waitFor();
    await page.getByRole('treeitem', { name: 't/', exact: true }).getByText('4').waitFor();
    await web.click('Size');
    await expect.poll(names).toEqual(['d/', 'constructor', 'a']);
    await page.getByLabel('Select t/d/').check();
    await page.getByLabel('Select t/constructor').click({ modifiers: ['Shift'] });
    expect(await web.violations()).toEqual([]);
    await web.click('Move…');
    await page.getByLabel('Into the folder').fill('u');
    await web.confirm('Move');
    await web.confirm('Move 3');
    await expect.poll(names).toEqual(['a']);
    const request = { key: btoa('u/'), range_end: btoa('u0') };
    const { kvs } = await web.call<{ kvs: readonly { key: string; mod_revision: string }[] }>('kv/range', request);
    expect(kvs.map(({ key }) => atob(key))).toEqual(['u/constructor', 'u/d/1', 'u/d/2']);
    expect(new Set(kvs.map((kv) => kv.mod_revision)).size).toBe(1);

    await web.open('#/keys?key=u/d/1');
    await page.getByRole('navigation', { name: 'Folders above' }).getByRole('link', { name: 'u/' }).click();
    await page.getByLabel('Select all 2').check();
    await web.click('Delete…');
    await web.confirm('Delete 3');
    await page.getByText('There are no keys that begin with u/').waitFor();
    expect(await web.stored('t/a')).toBe('short');
  });

  it('gives a new key a time to live, which it keeps with another name and an uploaded value', async () => {
    const { page } = web;
    await web.open('#/keys?new=t/flag.json');
    await page.getByLabel('Time to live').fill('900');
    await web.write('{"on": ');
    await web.click('Save');
    await page.getByText('This is not valid JSON').waitFor();
    await web.click('Save anyway');
    await web.act('Rename or move…');
    await page.getByLabel('New name').fill('t/a');
    await web.confirm('Rename or move');
    await page.getByText('t/a exists already').waitFor();
    await page.getByLabel('New name').fill('t/b');
    await web.confirm('Rename or move');
    await page.getByRole('heading', { name: 't/b' }).waitFor();
    await web.act('Upload another value…');
    const upload = async (buffer: Buffer): Promise<void> => {
      await page.getByLabel('File').setInputFiles({ name: 'b', mimeType: 'text/plain', buffer });
      await web.confirm('Save');
    };
    await upload(Buffer.alloc(2e6));
    await page.getByText('The file has 2,000,000 bytes').waitFor();
    await upload(Buffer.from('\xff\r\n', 'latin1'));
    await page.getByRole('dialog').waitFor({ state: 'detached' });
    expect(await web.stored('t/b')).toBe('\xff\r\n');
    await web.open('#/keys?folder=t/');
    const row = page.locator('.data tr', { hasText: 'min' });
    await row.waitFor();
    expect((await row.locator('> *').allTextContents()).join('|')).toMatch(/b\|binary\|3 B\|\d+\|1[0-5]:\d\d min/);
    const { kvs } = await web.call<{ kvs: readonly { lease: string }[] }>('kv/range', { key: btoa('t/b') });
    await web.call('lease/revoke', { ID: kvs[0]!.lease });
  });

  it('shows a value of a megabyte', async () => {
    const { page } = web;
    await web.put('large', 'x'.repeat(1_000_000));
    await web.open('#/keys?key=large');
    expect((await page.locator('pre.value').textContent())?.length).toBe(1_000_000);
  });

  it('scrolls to the end of a long list, whose keys are loaded meanwhile', async () => {
    const { page } = web;
    const names = Array.from({ length: 1200 }, (_, i) => `list/${1000 + i}`);
    for (let at = 0; at < names.length; at += 100) {
      const success = names.slice(at, at + 100).map((key) => ({ request_put: { key: btoa(key), value: '' } }));
      await web.call('kv/txn', { success });
    }
    await web.open('#/keys?prefix=list/');
    const last = page.getByRole('treeitem', { name: names.at(-1)!.slice(5) });
    await page.getByRole('treeitem', { name: '1000' }).waitFor();
    await page.getByRole('tree').focus();
    const reachEnd = (): Promise<boolean> => page.keyboard.press('End').then(() => last.isVisible());
    await expect.poll(reachEnd).toBe(true);
    expect(await page.getByRole('treeitem').count()).toBeLessThan(100);
  });

  it('shows the keys of an earlier revision', async () => {
    const { page } = web;
    await web.open('#/keys?key=greeting&rev=2');
    // A link opens the same in a new page.
    await page.reload();
    await page.locator('pre.value', { hasText: 'hello' }).waitFor();
    await expect.poll(() => page.getByRole('treeitem').count()).toBe(1);
    expect(await web.button('Edit').count()).toBe(0);
    expect(await web.violations()).toEqual([]);
    await web.click('Back to now');
    await page.getByRole('treeitem', { name: 'large' }).waitFor();
  });

  it('lists leases, and who holds a lock', async () => {
    const { page } = web;
    const { ID } = await web.call<{ ID: string }>('lease/grant', { TTL: 500 });
    await web.put(`locks/backup/${BigInt(ID).toString(16)}`, '', ID);
    await web.open('#/live?tab=leases');
    await page.getByText('holds it').waitFor();
    expect(await web.violations()).toEqual([]);
    const other = cluster.members.find(({ process }) => process.clientUrl !== web.url)!.process.clientUrl;
    const post = async (method: string, request: object): Promise<string> => {
      const options = { method: 'POST', headers: { 'user-agent': '<b>backup</b>' }, body: JSON.stringify(request) };
      return (await fetch(`${other}/v3/${method}`, options)).text();
    };
    // After the read, that member knows the lease.
    await post('kv/range', { key: btoa('a') });
    await post('lease/keepalive', { ID });
    await page.getByRole('link', { name: "Show the holder's client" }).click();
    await page.getByRole('cell', { name: '<b>backup</b>' }).waitFor();
    expect(await web.violations()).toEqual([]);
    await page.goBack();
    await web.click('Revoke');
    await web.confirm('Revoke');
    await page.getByText('Nobody holds a lock or leads').waitFor();
  });

  it('looks after the cluster', async () => {
    const { page } = web;
    const settings = (await (await fetch(`${web.url}/console/settings.json`)).json()) as { readonly version: string };
    await web.open('#/cluster');
    await page.getByText('The cluster is healthy').waitFor();
    await page.getByText('Operations per second').waitFor();
    expect(await web.violations()).toEqual([]);

    const peerUrl = `http://127.0.0.1:${(await freePorts(1))[0]}`;
    await web.click('Add a member');
    await page.getByLabel('Peer URL').fill(peerUrl);
    await web.confirm('Add a member');
    await page.locator('.command', { hasText: `--listen-peer-urls=${peerUrl} ` }).waitFor();
    expect(await web.violations()).toEqual([]);
    await page.keyboard.press('Escape');
    await page.locator('tr', { hasText: 'not started yet' }).getByRole('button').click();
    await page.getByRole('menuitem', { name: 'Remove' }).click();
    await web.confirm('Remove');
    await page.getByText('The cluster is healthy').waitFor();

    const [download] = await Promise.all([page.waitForEvent('download'), web.click('Download a snapshot')]);
    const snapshot = readFileSync(await download.path());
    expect(snapshot.subarray(-32)).toEqual(createHash('sha256').update(snapshot.subarray(0, -32)).digest());

    await page.getByRole('link', { name: 'What fills the database' }).click();
    await page.locator('.data tbody tr:first-child', { hasText: 'large' }).waitFor();
    expect(await web.violations()).toEqual([]);
    await page.route(/rebuild\/list/, (route) =>
      route.fulfill({ json: { rebuilds: [{ ID: '7', name: 'm9', phase: 'JOINING' }] } }),
    );
    await web.open('#/cluster');
    await page.getByText('m9 is being rebuilt, step 2 of 3').waitFor();
    await page.unrouteAll();

    await web.click('Compact');
    await page.keyboard.press('Escape');
    await page.getByRole('dialog').waitFor({ state: 'detached' });
    expect(await page.evaluate('document.activeElement.textContent')).toBe('Compact');
    await web.click('Compact');
    await page.getByRole('spinbutton', { name: 'Revision' }).fill('2');
    await web.confirm('Compact');
    await expect.poll(async () => (await fetch(`${web.url}/console/revisions.json`)).text()).not.toMatch(/"oldest":1,/);
    await web.click('Defragment');
    await web.confirm('Defragment');
    await page.getByRole('dialog').waitFor({ state: 'detached' });

    await page.locator('tr', { hasText: 'Follower' }).last().getByRole('button').click();
    await page.getByRole('menuitem', { name: 'Make leader' }).click();
    await web.confirm('Make leader');
    // A follower knows the state of all members, too.
    await page.locator('tr', { hasText: 'this one' }).getByText('Follower').waitFor();
    for (const { name } of cluster.members) {
      await page.locator('tr', { hasText: name }).getByText('up to date').waitFor();
      await page.locator('tr', { hasText: name }).getByRole('cell', { name: settings.version, exact: true }).waitFor();
    }
    await page.locator('tr', { hasText: 'Follower' }).last().getByRole('button').click();
    await page.getByRole('menuitem', { name: 'Make leader' }).click();
    await page.getByText('Only the leader itself can hand over').waitFor();
    expect(await web.violations()).toEqual([]);
  });

  it('manages users and roles, and asks for a login', async () => {
    const { page } = web;
    await web.open('#/access');
    for (const [name, password] of [
      ['root', 'secret'],
      ['ann', 'tulip'],
    ] as const) {
      await web.click('Add a user');
      await page.getByRole('textbox', { name: 'User' }).fill(name);
      await page.getByRole('textbox', { name: 'Password' }).fill(password);
      await page.getByLabel('Type it again').fill(`${password}x`);
      await web.confirm('Save');
      await page.getByText('The two passwords differ').waitFor();
      await web.picture('password');
      await page.getByLabel('Type it again').fill(password);
      await web.confirm('Save');
      await page.getByText('no roles').first().waitFor();
    }
    for (const role of ['root', 'reader']) {
      await web.click('Add a role');
      await page.getByLabel('Name of the role').fill(role);
      await web.confirm('Save');
      await page.locator('.item strong', { hasText: role }).last().waitFor();
    }
    await web.click('Grant');
    await page.getByLabel('Prefix; empty means all keys').fill('gree');
    await web.confirm('Save');
    await page.getByText('read: all keys that begin with gree').waitFor();
    for (const [user, role] of [
      ['root', 'root'],
      ['ann', 'reader'],
    ] as const) {
      await page.locator('.item', { hasText: user }).first().getByRole('button', { name: 'Roles' }).click();
      await page.getByRole('dialog').getByLabel(role).check();
      await web.confirm('Save');
      await page.getByRole('dialog').waitFor({ state: 'detached' });
    }
    await page.getByPlaceholder('Name of a key').fill('greeting');
    await page.getByRole('cell', { name: 'yes, as reader' }).waitFor();
    expect(await web.violations()).toEqual([]);

    await web.click('Enable authentication');
    await web.confirm('Enable authentication');
    await page.getByText('This cluster has authentication enabled').waitFor();
    expect(await web.violations()).toEqual([]);
    await page.getByRole('textbox', { name: 'User' }).fill('ann');
    await page.getByRole('textbox', { name: 'Password' }).fill('rose');
    await web.click('Log in');
    await page.getByText('authentication failed').waitFor();
    const json = { code: 2, message: 'etcdserver: too many requests' };
    await page.route(/auth\/authenticate/, (route) => route.fulfill({ status: 500, json }), { times: 1 });
    await web.click('Log in');
    await page.getByText('Wait a minute').waitFor();
    await web.picture('many-logins');
    await page.getByRole('textbox', { name: 'Password' }).fill('tulip');
    await web.click('Log in');
    // She may not manage users, so she begins at her keys.
    await page.getByRole('treeitem', { name: 'greeting' }).click();
    await page.locator('pre.value', { hasText: 'hello' }).waitFor();

    await web.click('Log out (ann)');
    await page.getByRole('textbox', { name: 'User' }).fill('root');
    await page.getByRole('textbox', { name: 'Password' }).fill('secret');
    await web.click('Log in');
    await page.getByRole('link', { name: 'Access' }).click();
    const choose = async (name: string): Promise<void> => {
      await page.locator('.item', { hasText: 'root' }).first().getByRole('button').last().click();
      await page.getByRole('menuitem', { name }).click();
    };
    await choose('Delete');
    await web.confirm('Delete');
    await page.getByText('Disable authentication first').waitFor();
    await web.picture('delete-root');
    await web.confirm('Cancel');
    await choose('Password');
    for (const field of await page.locator('dialog input').all()) await field.fill('x'.repeat(73));
    await web.confirm('Save');
    await page.getByText('Choose a shorter one').waitFor();
    await web.picture('long-password');
    await web.confirm('Cancel');
    await web.click('Disable authentication');
    await web.confirm('Disable authentication');
    await page.getByText('Authentication is disabled: every client').waitFor();
  });

  it('says when members are gone, and shows the keys that the last one has', async () => {
    const { page } = web;
    await web.open('#/cluster');
    await page.getByText('The cluster is healthy').waitFor();
    const own = cluster.members.find(({ process }) => process.clientUrl === web.url)!;
    const [first, second] = cluster.members.filter((member) => member !== own);
    await first!.kill();
    await page.getByText(`No connection to ${first!.name}`).first().waitFor();
    await page.getByText('The others are a majority').waitFor();
    await page.locator('tr', { hasText: first!.name }).getByRole('button').click();
    expect(await page.getByRole('menuitem').allInnerTexts()).toEqual(['Remove']);
    await page.keyboard.press('Escape');
    for (const name of ['keys', 'live', 'access']) {
      await web.open(`#/${name}`);
      await page.locator('.trouble', { hasText: `No connection to ${first!.name}` }).waitFor();
    }
    await web.open('#/cluster');
    await second!.kill();
    await page.getByText('There is no leader').first().waitFor();
    expect(await web.violations()).toEqual([]);
    await web.open('#/keys?key=greeting');
    await page.getByText('You see the keys as this member has them').waitFor();
    await page.locator('pre.value', { hasText: 'hello' }).waitFor();
    expect(await web.violations()).toEqual([]);
    await web.open('#/keys?tab=usage');
    await page.getByRole('row', { name: 'list/' }).getByText('1,200').waitFor();
    await web.open('#/cluster');
    await page.getByText('There is no leader').waitFor();
    await own.kill();
    await page.getByText('The other members may still respond').first().waitFor();
    expect(await web.violations()).toEqual([]);
  });

  it('broke no rule of its policy, and called no other server', () => {
    expect(web.complaints).toEqual([]);
  });
});
