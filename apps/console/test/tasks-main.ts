// Measures the first load, and the longest task of the page with values of a megabyte:
//
//   npm run tool -- console:tasks [TEXT]      only the steps whose name contains the text
//
// Times are processor time of the page's thread. It fails if a figure is above its limit.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findChromium, ServerProcess } from '@kontiki-tools/harness';
import { chromium } from 'playwright-core';
import { ConsolePage } from './console-page.js';
import { measure } from './measure.js';

const MAX_TASK_MS = 200;
const MAX_FIRST_LOAD_BYTES = 150_000;
const SIZE = 1_000_000;

/** As many items as fit into a megabyte. */
function fill(item: (i: number) => string, separator = ''): string {
  const items: string[] = [];
  for (let size = 0; size < SIZE - 200; size += items.at(-1)!.length + separator.length) items.push(item(items.length));
  return items.join(separator);
}

const utf8 = (text: string): string => Buffer.from(text).toString('latin1');
const service = (i: number, port: number): string => `{"name":"svc-${i}","enabled":true,"port":${port},"tags":["a"]}`;

/** Each in versions that differ, one character per byte. */
const VALUES: Readonly<Record<string, (version: number) => string>> = {
  'list.json': (version) => `[${fill((i) => service(i, i === 5 ? 80 + version : 80), ',')}]`,
  'numbers.json': (version) => `[${fill((i) => `${(i * i * (version + 1)) % 7}`, ',')}]`,
  'map.yaml': (version) => fill((i) => `service-${i}:\n  port: ${i % 10 === 0 ? version : 80}\n`),
  'one-line': (version) => `${version}${fill((i) => `word${i} `)}`,
  'empty-lines': (version) => `${version}${'\n'.repeat(SIZE - 2)}${version}`,
  chinese: (version) => fill((i) => utf8(`第${i + version}行：配置、锁和集群状态。\n`)),
  binary: (version) => fill((i) => String.fromCharCode((i * 7919 + (i >> 8) * (version + 1)) & 255)),
};

const [filter = ''] = process.argv.slice(2).filter((each) => each !== '--');
const launchOptions = findChromium() ?? process.exit(1);
const server = await ServerProcess.start({ kind: 'kontiki' });
const browser = await chromium.launch(launchOptions);
const directory = mkdtempSync(join(tmpdir(), 'kontiki-tasks-'));
try {
  const web = await ConsolePage.create(browser, server.clientUrl);
  const { page } = web;
  page.setDefaultTimeout(60_000);
  // The waits name elements by CSS: a search by role or text runs in the page, and would be its longest task.
  const wait = (selector: string): Promise<void> => page.locator(selector).first().waitFor();
  const press = (selector: string, text: string): Promise<void> =>
    page.locator(`${selector} button`, { hasText: text }).first().click();
  const act = (item: string): Promise<void> => press('.details', 'Actions').then(() => press('.details', item));
  const step = async (name: string, run: () => Promise<unknown>): Promise<void> => {
    const { seconds, longestTaskMs } = await measure(web, async () => {
      await run();
      await page.evaluate('new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))');
    });
    if (longestTaskMs > MAX_TASK_MS) process.exitCode = 1;
    console.log(
      `${name.padEnd(28)} longest task ${longestTaskMs.toFixed(0).padStart(5)} ms, in all ${seconds.toFixed(1)} s`,
    );
  };
  // By its path: Playwright would decode a buffer in the page.
  const choose = (name: string, text: string): Promise<void> => {
    writeFileSync(join(directory, name), text, 'latin1');
    return page.locator('input[type=file]').setInputFiles(join(directory, name));
  };

  await web.open('#/keys');
  await wait('.welcome');
  const bytes = await page.evaluate<number>(
    `performance.getEntries().reduce((sum, { transferSize = 0 }) => sum + transferSize, 0)`,
  );
  if (bytes >= MAX_FIRST_LOAD_BYTES) process.exitCode = 1;
  console.log(`first load: ${bytes} bytes`);

  for (const [key, versionOf] of Object.entries(VALUES).filter(([name]) => name.includes(filter))) {
    for (const version of [0, 1]) await web.put(`large/${key}`, versionOf(version));
    await step(`${key}: show`, async () => {
      await web.open(`#/keys?key=large/${key}`);
      await wait('pre.value');
      await page.evaluate(`document.querySelector('section.selected').scrollTop = 1e9`);
    });
    await step(`${key}: history`, async () => {
      await web.open(`#/keys?key=large/${key}&tab=history`);
      await wait('.diff[aria-busy=false] .removed');
    });
    await web.open(`#/keys?key=large/${key}`);
    await step(`${key}: edit`, async () => {
      await page.locator('[data-shortcut=e]').click();
      await wait('.cm-focused');
      await page.keyboard.type(key === 'map.yaml' ? '#\n' : '  ');
    });
    await web.put(`large/${key}`, versionOf(2));
    await step(`${key}: conflict`, async () => {
      await page.keyboard.press('Control+s');
      await page.locator('dialog .actions button').first().click();
      await wait('.merge pre');
      await page.locator('dialog .primary').click();
      await wait('.cm-content');
    });
    await step(`${key}: save`, async () => {
      await page.locator('.editor .primary').click();
      await wait('pre.value');
    });
    await web.open('#/live');
  }

  if ('upload, import, export, move'.includes(filter)) {
    await web.open('#/keys?folder=many/');
    await step('upload of YAML', async () => {
      await act('Upload');
      await choose('a.yaml', VALUES['map.yaml']!(0));
      await page.locator('dialog .primary').click();
      await wait('pre.value');
    });
    const files = [0, 1].map((version) =>
      JSON.stringify({
        many: Object.fromEntries(Array.from({ length: 20 }, (_, i) => [i, VALUES['chinese']!(version)])),
      }),
    );
    for (const [name, text] of [
      ['new.json', files[0]!],
      ['changed.json', files[1]!],
      ['keys.yaml', fill((i) => `key-${i}: ${'v'.repeat(500)}\n`)],
    ] as const) {
      await web.open('#/keys');
      await step(`import of ${name}`, async () => {
        await press('.foot', 'More');
        await press('.foot', 'Import');
        await choose(name, text);
        await page.locator('dialog .primary:enabled').click();
        await wait(`.action-line:has-text("${name}")`);
      });
    }
    await web.open('#/keys?folder=many/');
    await step('export of 21 values', () => Promise.all([page.waitForEvent('download'), press('.details', 'Export')]));
    await step('move of 21 values', async () => {
      await act('Rename');
      await page.locator('dialog input').fill('moved/');
      await page.locator('dialog .primary').click();
      await press('dialog', 'Do it in steps');
      await wait('.action-line:has-text("moved/")');
    });
  }
} finally {
  await browser.close();
  await server.dispose();
  rmSync(directory, { recursive: true });
}
