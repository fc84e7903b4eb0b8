// Takes pictures of every page, in both themes and languages and at the width of a phone: without keys, with a sample,
// as root and as a user with few rights, healthy and with members that are gone. Prints the rules of WCAG AA that they
// break:
//
//   tsx --conditions=@kontiki/source apps/console/test/screenshots.ts FOLDER [PICTURES [EXPORT]]
//
// PICTURES is a regular expression for their names, such as `^dialog-.*phone`. EXPORT is a file of `kontikictl kv export`
// whose keys are added to the sample, such as those of a Kubernetes cluster.
import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readImportFile } from '@kontiki/transfer';
import { Cluster, findChromium } from '@kontiki-tools/harness';
import { chromium, type Page } from 'playwright-core';
import { ConsolePage, violationsOf } from './console-page.js';
import { writeSample } from './sample.js';

const [folder = '', wanted = '', exported] = process.argv.slice(2);
const launchOptions = findChromium();
if (launchOptions === undefined || folder === '') throw new Error('usage: screenshots.ts FOLDER, with Chromium');

/** Views by the name of their file: a path, and what is pressed there, in English. */
type Views = Readonly<Record<string, readonly [path: string, ...buttons: string[]]>>;

const KEY = '#/keys?key=config/checkout/features.json';
const PAGES: Views = {
  keys: ['#/keys'],
  value: [KEY],
  folder: ['#/keys?folder=config/checkout/'],
  usage: ['#/keys?folder=\\&tab=usage'],
  cluster: ['#/cluster'],
  events: ['#/live'],
  leases: ['#/live?tab=leases'],
  access: ['#/access'],
};
const MORE_PAGES: Views = {
  kubernetes: [
    `#/keys?key=/registry/${exported === undefined ? 'services/specs/shop/cart' : 'services/specs/default/kubernetes'}`,
  ],
  pods: ['#/keys?folder=/registry/pods/shop/'],
  roles: ['#/keys?folder=/registry/clusterroles/'],
  registry: ['#/keys?folder=/registry/&tab=usage'],
  locks: ['#/keys?folder=locks/nightly-backup/'],
  bytes: ['#/keys?key=notes/bytes'],
  markup: ['#/keys?find=onerror&key=notes/<img src=x onerror=alert(1)>'],
  history: [`${KEY}&tab=history`],
  who: [`${KEY}&tab=access`],
  past: [`${KEY}&rev=66`],
  search: ['#/keys?find=checkout'],
  new: ['#/keys?new=config/'],
};
const DIALOGS: Views = {
  editor: [KEY, 'Edit'],
  delete: [KEY, 'Actions', 'Delete…'],
  upload: [KEY, 'Actions', 'Upload'],
  selection: ['#/keys?folder=notes/', 'Select all'],
  move: ['#/keys?folder=notes/', 'Select all', 'Move…'],
  'delete-folder': ['#/keys?folder=config/', 'Actions', 'Delete all…'],
  more: ['#/keys', 'More'],
  import: ['#/keys', 'More', 'Import…'],
  compact: ['#/cluster', 'Compact'],
  'add-member': ['#/cluster', 'Add a member'],
  'add-user': ['#/access', 'Add a user'],
  grant: ['#/access', 'Grant'],
  revoke: ['#/live?tab=leases', 'Revoke'],
};

const desktop = { width: 1280, height: 800 };
const phone = { width: 390, height: 780 };
const LOOKS = {
  light: { colorScheme: 'light', locale: 'en', viewport: desktop },
  'dark-zh': { colorScheme: 'dark', locale: 'zh-CN', viewport: desktop },
  phone: { colorScheme: 'light', locale: 'en', viewport: phone },
  'phone-dark-zh': { colorScheme: 'dark', locale: 'zh-CN', viewport: phone },
} as const;

mkdirSync(folder, { recursive: true });
const logs = mkdtempSync(join(tmpdir(), 'kontiki-audit-'));
const env = (name: string): Record<string, string> => ({ ETCD_AUDIT_LOG: join(logs, name) });
const [cluster, browser] = await Promise.all([
  Cluster.start({ size: 3, kind: 'kontiki', env, flags: ['--bcrypt-cost=4', '--auth-token-ttl=3600'] }),
  chromium.launch(launchOptions),
]);
/** A page for each user and look, which stays logged in: without a quorum nobody can log in. */
const tabs = new Map<string, Page>();
let web: ConsolePage;
try {
  const { process } = await cluster.waitForLeader();
  web = await ConsolePage.create(browser, process.clientUrl);
  await takePictures('empty', '', PAGES);
  await writeSample(web);
  for (const { key, value } of exported === undefined
    ? []
    : (await readImportFile(readFileSync(exported), { name: exported })).entries)
    await web.put(key, value);
  const added = await web.call<{ member: { ID: string } }>('cluster/member/add', {
    peerURLs: ['http://127.0.0.1:2'],
    isLearner: true,
  });
  await takePictures('dialog', '', {
    start: ['#/cluster', `Actions for ${BigInt(added.member.ID).toString(16)}`, 'Start command'],
  });
  await web.call('cluster/member/remove', { ID: added.member.ID });
  await web.call('auth/enable', {});
  await web.logIn('root', 'tulip');
  await takePictures('', '', { login: ['#/keys'] });
  await takePictures('root', 'root', { ...PAGES, ...MORE_PAGES });
  await takePictures('dialog', 'root', DIALOGS);
  await takePictures('ann', 'ann', PAGES);
  const [first, second] = cluster.members.filter((member) => member.process !== process);
  await first!.kill();
  await takePictures('down', 'root', { keys: ['#/keys'], cluster: ['#/cluster'] });
  await second!.kill();
  await takePictures('alone-root', 'root', PAGES);
  await takePictures('alone-ann', 'ann', PAGES);
  await takePictures('alone', '', { login: ['#/keys'] });
} finally {
  await browser.close();
  await cluster.dispose();
  rmSync(logs, { recursive: true });
}

async function takePictures(prefix: string, user: string, views: Views): Promise<void> {
  for (const [look, { locale, viewport }] of Object.entries(LOOKS)) {
    for (const [name, [path, ...buttons]] of Object.entries(views)) {
      const picture = [prefix, name, look].filter(Boolean).join('-');
      if (!new RegExp(wanted).test(picture) || (buttons.length > 0 && locale !== 'en')) continue;
      const page = await tabOf(user, look as keyof typeof LOOKS);
      await page.goto(`${web.url}/console/${path}`);
      await page.reload();
      await settle(page, prefix.startsWith('alone'));
      if (name === 'events' && !prefix.startsWith('alone') && prefix !== 'empty')
        for (const count of [1, 2]) await web.put('config/checkout/counter', `{ "count": ${count} }`);
      for (const button of buttons)
        await page.locator(`button:visible:has-text("${button}"), [aria-label^="${button}"]:visible`).first().click();
      if (buttons.length > 0) await settle(page, false);
      // Of long pages, everything.
      const more = await page.evaluate<number>(
        `document.querySelector('dialog') === null ? document.querySelector('main').scrollHeight - document.querySelector('main').clientHeight : 0`,
      );
      await page.setViewportSize({ ...viewport, height: viewport.height + more });
      await page.screenshot({ path: join(folder, `${picture}.png`) });
      for (const violation of await violationsOf(page)) console.log(`${picture}: ${violation}`);
      await page.setViewportSize(viewport);
      // The page that has least to do while it waits.
      await page.goto(`${web.url}/console/#/live`);
    }
  }
}

/** Waits until the page has read what it can. */
async function settle(page: Page, isAlone: boolean): Promise<void> {
  await page.locator('main > *').waitFor();
  await page.waitForTimeout(isAlone ? 3500 : 700);
  if (!isAlone) await page.locator('.loading').first().waitFor({ state: 'detached' });
  await page.waitForTimeout(300);
}

/** @param user  empty: nobody is logged in */
async function tabOf(user: string, look: keyof typeof LOOKS): Promise<Page> {
  const known = tabs.get(`${user} ${look}`);
  if (known !== undefined) return known;
  const page = await (await browser.newContext(LOOKS[look])).newPage();
  tabs.set(`${user} ${look}`, page);
  if (user === '') return page;
  await page.goto(`${web.url}/console/`);
  await page.locator('[name=username]').fill(user);
  await page.locator('[name=password]').fill('tulip');
  await page.keyboard.press('Enter');
  await page.locator('.keys').waitFor();
  return page;
}
