import { equal } from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { findChromium } from '@kontiki-tools/harness';
import { chromium, type Page } from 'playwright-core';
import { answered } from '../../key-space.js';
import { fillLarge, LARGE_PREFIX, largeKey, largeTransactions } from '../../loads/large-keys.js';
import { BareCalls } from '../bare-calls.js';
import { call, JSON_RANGE } from '../json-gateway.js';
import { occurrences, type Pair, type Part, partOfPairs, timed } from '../part.js';

const FOLDER = `#/keys?folder=${LARGE_PREFIX}`;
const EVERYTHING = { key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0) };

/** The next two functions run in the page. */
declare const document: {
  readonly body: { readonly textContent: string };
  querySelectorAll(selector: string): Iterable<{ readonly textContent: string; click(): void }>;
};

function isShown(pattern: string): boolean {
  return new RegExp(pattern).test(document.body.textContent);
}

/** Clicks the last button with this text, which is that of the open dialog. @returns whether there is one */
function tryClick(pattern: string): boolean {
  const buttons = [...document.querySelectorAll('button:enabled, [role=menuitem]')];
  const button = buttons.findLast(({ textContent }) => new RegExp(`^${pattern}$`).test(textContent.trim()));
  button?.click();
  return button !== undefined;
}

/** Playwright has the browser send it every request with its body, which slows a bulk write by more than half. */
async function stopRecordingRequests(page: Page): Promise<void> {
  // biome-ignore lint/suspicious/noExplicitAny: Playwright has no option for this.
  await (page as any)._connection.toImpl(page).delegate._mainFrameSession._client.send('Network.disable');
}

/** A list is timed from the load of the page, and an action from its first click. */
export const webConsole: Part = partOfPairs({
  name: 'console',
  title: 'console',
  unit: 'keys',
  sizes: [100, 20_000],
  runs: [3, 3],
  lacks: () => (findChromium() === undefined ? 'Chromium' : undefined),
  async pairs(stage) {
    const { size, start, defer } = stage;
    const server = await start('kontiki');
    const { client, url } = server;
    const calls = new BareCalls(server, stage);
    const browser = await chromium.launch(findChromium());
    defer(() => browser.close());
    const page = await browser.newPage({ locale: 'en', viewport: { width: 1280, height: 800 } });
    await stopRecordingRequests(page);
    page.setDefaultTimeout(60_000);
    page.on('dialog', (dialog) => void dialog.accept());

    const count = size.toLocaleString('en').replaceAll(',', ',?');
    const nameOf = (index: number): string => String(largeKey(index)).slice(LARGE_PREFIX.length);
    // Playwright's locators poll at intervals of up to 500 ms, and this polls at each frame.
    const see = (text: string): Promise<unknown> => page.waitForFunction(isShown, text);
    const open = async (path: string, text: string): Promise<number> => {
      await page.goto('about:blank');
      return timed(() => page.goto(`${url}/console/${path}`).then(() => see(text)));
    };
    const click = (text: string): Promise<unknown> => page.waitForFunction(tryClick, text);
    const reset = async (keys: number): Promise<void> => {
      answered(await client.kv.deleteRange(EVERYTHING));
      await fillLarge(client, keys);
    };
    const countKeys = async (prefix: string): Promise<number> => {
      const range = { key: Buffer.from(`${prefix}/`), rangeEnd: Buffer.from(`${prefix}0`), countOnly: true };
      return answered(await client.kv.range(range)).count;
    };

    let exported = Buffer.alloc(0);
    const actions = {
      async export() {
        const [download] = await Promise.all([page.waitForEvent('download'), click('Export')]);
        exported = readFileSync(await download.path());
        equal(occurrences(`${LARGE_PREFIX}0`, exported), size);
      },
      async delete() {
        for (const text of ['Actions ⋯', 'Delete all…', `Delete ${count}`]) await click(text);
        await see(`Deleted: ${count} of`);
        equal(await countKeys('large'), 0);
      },
      async move() {
        for (const text of ['Actions ⋯', 'Rename or move…']) await click(text);
        await page.getByLabel('New name').fill('moved/');
        for (const text of ['Rename or move', 'Do it in steps']) await click(text);
        await see(`Written: ${count} of`);
        equal(await countKeys('moved'), size);
      },
      async import() {
        for (const text of ['More ⋯', 'Import…']) await click(text);
        await page.locator('input[type=file]').setInputFiles({ name: 'keys.json', mimeType: '', buffer: exported });
        await click(`Write ${count}`);
        await see(`Written: ${count} of`);
        equal(await countKeys('large'), size);
      },
    };
    const range = (options?: object): Promise<unknown> => call(url, 'kv/range', { ...JSON_RANGE, ...options });
    const remove = (): Promise<unknown> => call(url, 'kv/deleterange', JSON_RANGE);
    const writes = [...largeTransactions(size)];
    const write = (): Promise<unknown> => calls.write(writes);
    const action = (name: keyof typeof actions, versus: string, bare: () => Promise<unknown>): Pair => {
      const keys = name === 'import' ? 0 : size;
      return {
        name,
        versus,
        async ours() {
          await reset(keys);
          await (keys === 0 ? open('#/keys', 'no keys yet') : open(FOLDER, nameOf(0)));
          return timed(actions[name]);
        },
        theirs: () => reset(keys).then(() => timed(bare)),
      };
    };
    // The browser's first page takes much longer than later ones.
    await reset(size);
    await open(FOLDER, nameOf(0));
    const list = (name: string, path: string, text: string, options: object): Pair => ({
      name,
      versus: 'empty page, range',
      ours: () => open(path, text),
      async theirs() {
        await page.goto('about:blank');
        return timed(() => page.goto(`${url}/version`).then(() => range(options)));
      },
    });
    return [
      list('folder', FOLDER, nameOf(0), { limit: 100 }),
      list('search', `#/keys?find=${nameOf(size - 1)}`, 'Found 1', { keys_only: true }),
      action('export', 'range', range),
      action('delete', 'range, delete', () => range({ keys_only: true }).then(remove)),
      action('move', 'range, delete, bare writes', () => range().then(remove).then(write)),
      action('import', 'bare writes', write),
    ];
  },
});
