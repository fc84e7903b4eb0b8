import { generateKeyPairSync } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findChromium, ServerProcess } from '@kontiki-tools/harness';
import { type Browser, chromium, type Route } from 'playwright-core';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { ConsolePage } from '../console-page.js';

const launchOptions = findChromium();

const numbered = (prefix: string, count: number): string[] =>
  Array.from({ length: count }, (_, i) => `${prefix}${1000 + i}`);

/** The last step has authentication. */
describe.skipIf(launchOptions === undefined)('the console does what it has shown, and says what it has done', () => {
  let directory: string;
  let server: ServerProcess;
  let browser: Browser;
  let web: ConsolePage;

  beforeAll(async () => {
    directory = mkdtempSync(join(tmpdir(), 'kontiki-console-'));
    const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
    writeFileSync(join(directory, 'key'), privateKey.export({ type: 'pkcs8', format: 'pem' }));
    const flags = ['--bcrypt-cost=4', `--auth-token=jwt,sign-method=ES256,priv-key=${join(directory, 'key')}`];
    [server, browser] = await Promise.all([
      ServerProcess.start({ kind: 'kontiki', flags }),
      chromium.launch(launchOptions),
    ]);
    web = await ConsolePage.create(browser, server.clientUrl);
    web.page.on('dialog', (dialog) => void dialog.accept());
  }, 180_000);

  afterEach(async ({ task }) => {
    await web.page.unrouteAll({ behavior: 'ignoreErrors' });
    // What a failure leaves open would fail the next test, too.
    if (task.result?.state === 'fail') await web.page.reload();
  });

  afterAll(async () => {
    await browser?.close();
    await server?.dispose();
    rmSync(directory, { recursive: true, force: true });
  });

  const see = (text: string | RegExp): Promise<void> => web.page.getByText(text).first().waitFor();

  /** Passes the page's transaction with this number, among those that can write, to a function. */
  async function atWrite(number: number, handle: (route: Route) => Promise<unknown>): Promise<void> {
    let count = 0;
    await web.page.route(/kv\/txn/, (route) => {
      const isWrite = /"compare":\[\{(?![^}]*"-1")/.test(route.request().postData() ?? '');
      return isWrite && ++count === number ? handle(route) : route.continue();
    });
  }

  async function rename(from: string, to: string): Promise<void> {
    await web.open(`#/keys?folder=${from}`);
    await web.page.getByRole('heading', { name: from }).waitFor();
    await web.act('Rename or move…');
    await web.page.getByLabel('New name').fill(to);
    await web.confirm('Rename or move');
    await web.button('Do it in steps').waitFor();
  }

  async function chooseFile(name: string, text: string): Promise<void> {
    await web.open('#/keys');
    await web.click('More');
    await web.page.getByRole('menuitem', { name: 'Import…' }).click();
    await web.page.locator('input[type=file]').setInputFiles({ name, mimeType: '', buffer: Buffer.from(text) });
  }

  async function downloaded(): Promise<string> {
    const [download] = await Promise.all([web.page.waitForEvent('download'), web.confirm('Download')]);
    return readFileSync(await download.path(), 'utf8');
  }

  it('offers no plan but that of the prefix which is typed', async () => {
    await web.put('prod/db/password', 'precious');
    await chooseFile('settings.yaml', 'db:\n  host: localhost\n  password: test\n');
    await see('New: 2');
    await web.page.route(/kv\/txn/, () => {});
    await web.page.getByLabel('Prefix for all keys').pressSequentially('prod');
    expect(await web.page.getByRole('button', { name: /^Write/ }).isDisabled()).toBe(true);
    await web.page.unrouteAll({ behavior: 'ignoreErrors' });
    await web.page.getByLabel('Prefix for all keys').pressSequentially('/');
    await see('Changed: 1');
    await web.button('Show').first().click();
    await web.page.getByRole('cell', { name: 'precious' }).waitFor();
    // A press beside the dialog keeps what was typed.
    await web.page.mouse.click(5, 400);
    await web.confirm('Write 2');
    await see('Written: 2 of 2');
  });

  it('exports .env, and imports an export below another prefix', async () => {
    await web.open('#/keys?folder=prod/db/');
    await web.act('Export as…');
    await web.choose('.env');
    expect(await downloaded()).toMatch(/^host=.?localhost.?\npassword=.?test/);
    await web.picture('export');
    await web.choose('Kontiki');
    const file = await downloaded();
    await web.page.keyboard.press('Escape');
    await chooseFile('prod.json', file);
    await web.click('Replace the prefix prod/db/');
    await web.page.getByLabel('Prefix for all keys').fill('test/');
    await web.page.getByRole('cell', { name: 'test/host' }).waitFor();
    await web.picture('import');
    await web.confirm('Write 2');
    await expect.poll(() => web.stored('test/host')).toBe('localhost');
    await chooseFile('.env', 'export SECRET="abc #1"\n');
    await web.confirm('Write 1');
    await expect.poll(() => web.stored('SECRET')).toBe('abc #1');
  });

  it('finishes a rename behind a closed dialog, and names a key that was added meanwhile', async () => {
    await web.putAll(numbered('old/', 200));
    await rename('old/', 'new/');
    await web.picture('move');
    await atWrite(2, async (route) => {
      await see('Written: 64 of 200');
      await web.picture('progress');
      await web.page.mouse.click(5, 400);
      await web.page.getByRole('link', { name: 'Live' }).click();
      await web.put('old/0', 'late');
      await route.continue();
    });
    await web.confirm('Do it in steps');
    await web.page.getByRole('alert').getByText('Written: 200 of 201').waitFor();
    await web.click('Details');
    await see('old/0 was created');
    await web.confirm("Move them with the others' changes");
    await see('Written: 201 of 201');
    expect([await web.count('old/'), await web.stored('new/0')]).toEqual([0, 'late']);
  });

  it('says after a reload that an action was not finished', async () => {
    await rename('new/', 'cut/');
    await atWrite(2, () => web.page.reload());
    await web.confirm('Do it in steps');
    await see('At least 64 of 201 keys were done');
    await web.picture('cut');
    await web.click('OK');
  });

  it('tells what is unknown from what is not done, and continues', async () => {
    await web.putAll(numbered('lost/', 201));
    await rename('lost/', 'found/');
    await atWrite(2, (route) => route.abort());
    await web.confirm('Do it in steps');
    // The third transaction was in flight with the second.
    await see('Written: 128 of 201. Not known, and may still be applied: 64. Not done: 9.');
    await web.picture('unknown');
    await web.confirm('Continue');
    await see('Written: 201 of 201');
    expect([await web.count('lost/'), await web.count('found/')]).toEqual([0, 201]);
  });

  it('deletes a folder with a busy key, without it and then with it', async () => {
    await web.putAll(numbered('busy/', 201));
    await web.page.route(/kv\/txn/, async (route) => {
      if ((await web.stored('busy/1005')) !== undefined) await web.put('busy/1005', 'again');
      await route.continue();
    });
    await web.open('#/keys?folder=busy/');
    await web.act('Delete all…');
    await web.button('Delete 201').waitFor();
    await web.picture('delete');
    await web.confirm('Delete 201');
    await see('busy/1005 was written');
    await web.picture('changed');
    expect([await web.violations(), await web.count('busy/')]).toEqual([[], 201]);
    await web.confirm("Keep the others' changes, and skip these keys");
    await see('Deleted: 200 of 201. Changed by others');
    await web.confirm("Delete them: the others' changes are lost");
    await see('Deleted: 201 of 201');
    expect(await web.count('busy/')).toBe(0);
  });

  it('restores a folder, and a key whose lease has ended only on request', async () => {
    const lease = await web.grant(900);
    await web.put('back/session', 'token', lease);
    const { header } = (await web.put('back/port', '80')) as { readonly header: { readonly revision: string } };
    await web.call('lease/revoke', { ID: lease });
    await web.putAll(['back/later']);
    await web.put('back/port', '81', await web.grant(900));
    await web.open('#/keys?key=back/session&tab=history');
    await web.page.locator('.versions button', { hasText: '5 bytes' }).click();
    await web.click('Restore this value');
    await see('Keys whose lease has ended');
    expect(await web.button('Restore 0').isDisabled()).toBe(true);
    await web.confirm('Cancel');
    await web.open(`#/keys?folder=back/&rev=${header.revision}`);
    await web.act('Restore…');
    await web.button('Restore 1').waitFor();
    await web.page.getByText(/^Lease: \w+ → none$/).waitFor();
    await web.page.getByLabel('Also delete').check();
    await web.page.getByLabel('Restore them without a lease').check();
    await web.button('Restore 3').waitFor();
    await web.picture('restore');
    await web.confirm('Restore 3');
    await see('Written: 3 of 3');
    const values = await Promise.all(['session', 'port', 'later'].map((name) => web.stored(`back/${name}`)));
    expect(values).toEqual(['token', '80', undefined]);
  });

  it('undoes a delete, except for a key that was written again and a lock', async () => {
    await web.putAll(['oops/a', 'oops/b']);
    await web.put('oops/lock', 'v', await web.grant(900));
    await web.open('#/keys?folder=oops/');
    await web.act('Delete all…');
    await web.confirm('Delete 3');
    await see('Deleted: 3 of 3');
    await web.put('oops/b', 'theirs');
    await web.picture('undo-offer');
    await web.click('Undo…');
    await see('changed again since, also under a new name, and that are left as they are: 1');
    await web.picture('undo');
    expect(await web.violations()).toEqual([]);
    await web.confirm('Undo 1');
    await see('Written: 1 of 1');
    expect(await Promise.all(['a', 'b', 'lock'].map((name) => web.stored(`oops/${name}`)))).toEqual([
      'v',
      'theirs',
      undefined,
    ]);
  });

  it('finds a deleted folder after many other writes, and brings back only that', async () => {
    await web.putAll(numbered('mislaid/', 200));
    await web.call('kv/deleterange', { key: btoa('mislaid/'), range_end: btoa('mislaid0') });
    for (let i = 0; i < 15; i++) await Promise.all(numbered('noise/', 100).map((key) => web.put(key, `${i}`)));
    await web.open('#/keys');
    await web.choose('History');
    await web.click('Load more');
    await expect.poll(() => web.page.locator('.revisions > li').count()).toBe(100);
    await web.picture('folder-history');
    await web.choose('Deleted keys');
    const row = web.page.locator('.revisions > li', { hasText: 'mislaid/1000' });
    await see('There are no earlier changes');
    await see('--audit-log');
    await web.picture('deleted-keys');
    expect(await web.violations()).toEqual([]);
    await row.getByRole('button', { name: 'Undo…' }).click();
    await web.confirm('Undo 200');
    await see('Written: 200 of 200');
    expect([await web.count('mislaid/'), await web.stored('noise/1000')]).toEqual([200, '14']);
  });

  it('shows the keys before a deletion, and those of a revision that is typed', async () => {
    const { header } = (await web.put('brief', 'once')) as { readonly header: { readonly revision: string } };
    await web.call('kv/deleterange', { key: btoa('brief') });
    await web.open('#/keys?key=brief&tab=history');
    await web.click('All keys before the deletion');
    await see('once');
    await web.click('Back to now');
    await see('The key does not exist');
    for (const [text, shown] of [
      ['yesterday', 'Enter a revision, or a time'],
      [header.revision, 'once'],
    ]) {
      await web.page.getByLabel('Revision or time').fill(text!);
      await web.page.keyboard.press('Enter');
      await see(shown!);
      await web.picture(`go-to-${text === 'yesterday'}`);
    }
  });

  it('undoes a change that has filled a quota', async () => {
    await web.putAll(numbered('team/old/', 129));
    const { header } = (await web.put('team/old/port', '80')) as { readonly header: { readonly revision: string } };
    await web.call('kv/deleterange', { key: btoa('team/'), range_end: btoa('team0') });
    await web.putAll(numbered('team/wrong/', 130));
    await web.call('quota/set', { quota: { prefix: btoa('team/'), maxKeys: 130 } });
    await web.open(`#/keys?folder=team/&rev=${header.revision}`);
    await web.act('Restore…');
    await see('would exceed the quota');
    await web.picture('restore-full-quota');
    await web.page.getByLabel('Also delete').check();
    await web.button('Restore 260').waitFor();
    await web.picture('restore-full-quota-plan');
    await web.confirm('Restore 260');
    await see('Written: 260 of 260');
    expect([await web.stored('team/old/port'), await web.stored('team/wrong/1000')]).toEqual(['80', undefined]);
    await web.call('quota/delete', { prefix: btoa('team/') });
  });

  it('repeats a search on Reload, and exports and deletes what is selected of it', async () => {
    await web.putAll(['s/needle-1', 's/hay', 'z/needle-2']);
    await web.open('#/keys?find=needle');
    await see('Found 2');
    await web.put('s/needle-3', 'v');
    await web.click('Reload');
    await see('Found 3');
    await web.click('Select…');
    await web.page.getByLabel('Select all 3').check();
    await web.page.getByLabel('Select s/needle-1').uncheck();
    await web.picture('search');
    await web.click('Export…');
    expect(JSON.parse(await downloaded()).keys).toMatchObject([{ key: 's/needle-3' }, { key: 'z/needle-2' }]);
    await web.page.keyboard.press('Escape');
    await web.put('s/needle-3', 'changed after the search');
    await web.click('Delete…');
    await web.confirm('Delete 2');
    await see('s/needle-3 was written');
    await web.confirm("Delete them: the others' changes are lost");
    await see('Found 1');
    expect(await web.count('s/')).toBe(2);
  });

  it('shows a space at the end of a name', async () => {
    await web.putAll(['space/a', 'space/a ']);
    await web.open('#/keys?folder=space/');
    await expect.poll(() => web.page.locator('.data tbody th').allInnerTexts()).toEqual(['a', 'a␣']);
  });

  it('sorts by the time that leases have left, and changes the time to live of one key', async () => {
    const names = (): Promise<string[]> => web.page.locator('.data tbody th').allInnerTexts();
    for (const [i, ttl] of [2000, 3000, 1000].entries())
      await web.put(`ttl/${i}`, 'v', await web.grant(ttl, `${i + 1}`));
    await web.open('#/keys?folder=ttl/');
    await web.page.getByRole('heading', { name: 'ttl/' }).waitFor();
    await web.click('Lease');
    await expect.poll(names).toEqual(['2', '0', '1']);
    await web.put('ttl/sibling', 'v', '1');
    await web.open('#/keys?key=ttl/0');
    await web.act('Change the time to live…');
    await web.page.getByLabel('Time to live, seconds').fill('600');
    await web.picture('ttl');
    await web.confirm('Save');
    await web.page
      .locator('.facts')
      .getByText(/(9:\d\d|10:00) min/)
      .waitFor();
    await web.call('lease/revoke', { ID: '1' });
    await web.act('Change the time to live…');
    await web.confirm('Never expire');
    await web.page.locator('.facts').getByText('Lease').waitFor({ state: 'detached' });
    expect([await web.stored('ttl/0'), await web.stored('ttl/sibling')]).toEqual(['v', undefined]);
  });

  it('keeps typed text when its key is deleted', async () => {
    await web.put('doomed', 'before');
    await web.open('#/keys?key=doomed');
    await web.click('Edit');
    await web.write('typed');
    await web.call('kv/deleterange', { key: btoa('doomed') });
    await see('This key has been deleted');
    await web.save();
    await see('Saving once more creates it again');
    await web.picture('deleted');
    await web.click('Save');
    await expect.poll(() => web.stored('doomed')).toBe('typed');
  });

  it('keeps a new key while another one is looked at', async () => {
    await web.open('#/keys?new=fresh/');
    await web.page.getByLabel('Name', { exact: true }).fill('fresh/key');
    await web.write('typed');
    await web.page.getByRole('treeitem', { name: 'prod/' }).click();
    await web.page.getByRole('heading', { name: 'prod/' }).waitFor();
    await web.picture('unsaved');
    await web.click('New key');
    await web.click('Save');
    await expect.poll(() => web.stored('fresh/key')).toBe('typed');
  });

  it('does not call a save failed that has timed out, and recognizes it when it has arrived', async () => {
    await web.put('slow', 'before');
    await web.open('#/keys?key=slow');
    await web.click('Edit');
    await web.write('after');
    await atWrite(1, async (route) => {
      await route.fetch();
      await route.fulfill({ status: 503, json: { code: 14, message: 'etcdserver: request timed out' } });
    });
    await web.save();
    await see('It is not known whether this was applied');
    await web.picture('save-unknown');
    await web.save();
    await web.page.locator('pre.value', { hasText: 'after' }).waitFor();
  });

  it('says on the page of keys that the database is full, and still deletes', async () => {
    const small = await ServerProcess.start({ kind: 'kontiki', flags: ['--quota-backend-bytes=1000000'] });
    const full = await ConsolePage.create(browser, small.clientUrl);
    try {
      let count = 0;
      while (await full.put(`big/${count}`, 'x'.repeat(100_000)).catch(() => false)) count++;
      await full.open('#/keys?folder=big/');
      await full.page.getByText('The database is full').waitFor();
      await full.picture('nospace');
      await full.act('Delete all…');
      await full.page.getByRole('button', { name: /^Delete \d/ }).click();
      await full.page.getByText(/Deleted: (\d+) of \1/).waitFor();
    } finally {
      await full.page.context().close();
      await small.dispose();
    }
  });

  it('asks for a login when a signed token is outdated, and continues an action after it', async () => {
    const logIn = async (): Promise<void> => {
      await web.page.getByRole('textbox', { name: 'User' }).fill('root');
      await web.page.getByRole('textbox', { name: 'Password' }).fill('tulip');
      await web.click('Log in');
    };
    await web.putAll(numbered('jwt/', 100));
    await web.call('auth/user/add', { name: 'root', password: 'tulip' });
    await web.call('auth/user/grant', { user: 'root', role: 'root' });
    await web.call('auth/enable', {});
    await web.logIn('root', 'tulip');
    await web.page.reload();
    await logIn();
    await rename('jwt/', 'moved/');
    await atWrite(2, async (route) => {
      await web.call('auth/role/add', { name: 'reader' });
      await route.continue();
    });
    await web.confirm('Do it in steps');
    await see('Your login has ended');
    await see('Written: 64 of 100. Not done: 36.');
    await web.picture('login');
    await logIn();
    await web.confirm('Continue');
    await see('Written: 100 of 100');
    await web.click('New key');
    await web.write('typed');
    await web.click('Log out (root)');
    await see('Values that are not saved are lost');
    await web.picture('logout');
  });

  it('broke no rule of its policy', () => {
    expect(web.complaints).toEqual([]);
  });
});
