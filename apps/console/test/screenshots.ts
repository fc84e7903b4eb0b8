// Takes pictures of every page, in both themes and languages and at the width of a phone, with a sample of keys, without any, and with members
// that are gone. Prints the rules of WCAG AA that they break:
//
//   tsx --conditions=@kontiki/source apps/console/test/screenshots.ts FOLDER [PICTURES]
//
// PICTURES is a regular expression for their names, such as `^dialog-.*phone`.
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Cluster, findChromium } from '@kontiki-tools/harness';
import { chromium, type Page } from 'playwright-core';
import { ConsolePage, violationsOf } from './console-page.js';
import { writeSample } from './sample.js';

const [folder = '', wanted = ''] = process.argv.slice(2);
const launchOptions = findChromium();
if (launchOptions === undefined || folder === '') throw new Error('usage: screenshots.ts FOLDER, with Chromium');

/** Pages by the name of their file. */
const PAGES: Readonly<Record<string, string>> = {
  keys: '#/keys',
  value: '#/keys?key=config/checkout/features.json',
  kubernetes: '#/keys?key=/registry/services/specs/shop/cart',
  bytes: '#/keys?key=notes/bytes',
  markup: '#/keys?find=onerror&key=notes/<img src=x onerror=alert(1)>',
  folder: '#/keys?folder=config/',
  history: '#/keys?key=config/checkout/features.json&tab=history',
  who: '#/keys?key=config/checkout/features.json&tab=access',
  past: '#/keys?key=config/checkout/features.json&rev=70',
  search: '#/keys?find=checkout',
  new: '#/keys?new=config/',
  cluster: '#/cluster',
  events: '#/live',
  leases: '#/live?tab=leases',
  access: '#/access',
};

/** Pages with the buttons that are pressed, in English. */
const DIALOGS: Readonly<Record<string, readonly [path: string, ...buttons: string[]]>> = {
  editor: ['#/keys?key=config/checkout/features.json', 'Edit'],
  delete: ['#/keys?key=config/checkout/features.json', 'Delete'],
  'delete-folder': ['#/keys?folder=config/', 'Delete all…'],
  restore: ['#/keys?key=config/checkout/features.json&tab=history', 'Revision 65'],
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
  Cluster.start({ size: 3, kind: 'kontiki', env }),
  chromium.launch(launchOptions),
]);
try {
  const { process } = await cluster.waitForLeader();
  const url = process.clientUrl;
  const web = await ConsolePage.create(browser, url);
  await takePictures('empty', { keys: '#/keys', leases: '#/live?tab=leases', access: '#/access' }, url);
  await writeSample(web);
  await takePictures('', PAGES, url, async (name) => {
    if (name === 'events') for (const count of ['1', '2']) await web.put('notes/event', `{ "count": ${count} }`);
  });
  for (const [name, [path, ...buttons]] of Object.entries(DIALOGS)) {
    await takePictures('dialog', { [name]: path }, url, async (_, page) => {
      for (const button of buttons) await page.locator('button:visible', { hasText: button }).first().click();
    });
  }
  await web.call('auth/enable', {});
  await takePictures('', { login: '#/keys' }, url);
  await web.logIn('root', 'tulip');
  await web.call('auth/disable', {});
  for (const member of cluster.members) if (member.process !== process) await member.kill();
  await takePictures('alone', { keys: PAGES['value']!, cluster: '#/cluster' }, url);
} finally {
  await browser.close();
  await cluster.dispose();
  rmSync(logs, { recursive: true });
}

/** @param act  is called when the page is there */
async function takePictures(
  prefix: string,
  pages: Readonly<Record<string, string>>,
  url: string,
  act?: (name: string, page: Page) => Promise<void>,
): Promise<void> {
  for (const [look, options] of Object.entries(LOOKS)) {
    if (prefix === 'dialog' && options.locale !== 'en') continue;
    const context = await browser.newContext(options);
    for (const [name, path] of Object.entries(pages)) {
      const picture = [prefix, name, look].filter(Boolean).join('-');
      if (!new RegExp(wanted).test(picture)) continue;
      const page = await context.newPage();
      await page.goto(`${url}/console/${path}`);
      // Until it has read everything and has recorded some load.
      await page.waitForTimeout(1000);
      await act?.(name, page);
      await page.waitForTimeout(500);
      // Of long pages, everything.
      const height = await page.evaluate<number>(
        `document.querySelector('.page') === null || document.querySelector('dialog') !== null ? 0 : document.querySelector('.page').offsetHeight + 43`,
      );
      if (height > options.viewport.height) await page.setViewportSize({ ...options.viewport, height });
      await page.screenshot({ path: join(folder, `${picture}.png`) });
      for (const violation of await violationsOf(page)) console.log(`${picture}: ${violation}`);
      await page.close();
    }
    await context.close();
  }
}
