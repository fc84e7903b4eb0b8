// Measures import and export in the console, and checks that the export has the keys of the file:
//
//   tsx --conditions=@kontiki/source apps/console/test/transfer-main.ts 10000 100000
import { deepStrictEqual } from 'node:assert';
import { readFileSync } from 'node:fs';
import { findChromium, ServerProcess } from '@kontiki-tools/harness';
import { chromium } from 'playwright-core';
import { ConsolePage } from './console-page.js';

const launchOptions = findChromium() ?? process.exit(1);
const server = await ServerProcess.start({ kind: 'kontiki' });
const browser = await chromium.launch(launchOptions);
try {
  for (const count of process.argv.slice(2).map(Number)) {
    const web = await ConsolePage.create(browser, server.clientUrl);
    const { page } = web;
    page.setDefaultTimeout(200_000);
    const entries = Array.from({ length: count }, (_, i) => [
      `${count}/group-${i % 100}/${i}`,
      `${i}`.padEnd(100, '.'),
    ]);
    const buffer = Buffer.from(JSON.stringify(Object.fromEntries(entries)));
    await web.open('#/keys');
    await web.click('More');
    await page.getByRole('menuitem', { name: 'Import…' }).click();
    const write = web.button(`Write ${count.toLocaleString('en')}`);
    const preview = await secondsOf(async () => {
      await page.locator('input[type=file]').setInputFiles({ name: 'keys.json', mimeType: 'application/json', buffer });
      await page.locator('.preview').waitFor();
    });
    const written = await secondsOf(async () => {
      await write.click();
      await page.locator('dialog').waitFor({ state: 'detached' });
    });
    await web.open(`#/keys?folder=${count}/`);
    await page.getByRole('heading', { name: `${count}/` }).waitFor();
    let path = '';
    const exported = await secondsOf(async () => {
      const [download] = await Promise.all([page.waitForEvent('download'), web.click('Export')]);
      path = await download.path();
    });
    const { keys } = JSON.parse(readFileSync(path, 'utf8')) as { readonly keys: readonly Record<string, string>[] };
    deepStrictEqual(Object.fromEntries(keys.map(({ key, value }) => [key, value])), Object.fromEntries(entries));
    console.log(`${count} keys: preview ${preview} s, writing ${written} s, export ${exported} s`);
    await page.context().close();
  }
} finally {
  await browser.close();
  await server.dispose();
}

async function secondsOf(run: () => Promise<void>): Promise<string> {
  const startedMs = performance.now();
  await run();
  return ((performance.now() - startedMs) / 1000).toFixed(1);
}
