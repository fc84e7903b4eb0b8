import type { Server } from 'node:http';
import { findChromium } from '@kontiki-tools/harness';
import { buildSync } from 'esbuild';
import { type Browser, chromium } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { run } from '../src/main.js';

const launchOptions = findChromium();

let line: string;
let url: string;
let server: Server | undefined;
beforeAll(async () => {
  server = await run((printed) => {
    line = printed;
  }, 0);
  url = /http:\S+/.exec(line)![0];
});
afterAll(() => server?.close());

it('says where the page is', () => {
  expect(line.replace(/:\d+/, ':7130')).toBe('open http://127.0.0.1:7130/ in a browser');
});

it('is bundled for browsers, without any module of Node', async () => {
  const script = await (await fetch(`${url}notes.js`)).text();
  expect(script).toContain('indexedDB');
  expect(script).not.toMatch(/["']node:/);
});

describe.skipIf(launchOptions === undefined)('in a browser', () => {
  let browser: Browser;
  beforeAll(async () => {
    browser = await chromium.launch(launchOptions);
  });
  afterAll(() => browser?.close(), 60_000);

  it('keeps notes and their earlier versions when the page is opened again', async () => {
    const page = await browser.newPage();
    const errors: Error[] = [];
    page.on('pageerror', (error) => errors.push(error));
    await page.goto(url);
    const write = async (text: string): Promise<void> => {
      await page.getByLabel('Title').fill('Café');
      await page.getByLabel('Text').fill(text);
      await page.getByRole('button', { name: 'Save' }).click();
      // The form is cleared when the note is stored.
      await expect.poll(() => page.getByLabel('Text').inputValue(), { timeout: 20_000 }).toBe('');
    };
    await write('closed on Mondays');
    await write('open every day');
    await page.reload();
    await page.locator('dd', { hasText: 'open every day' }).waitFor();
    await page.locator('input[type=range]').fill('2');
    await expect.poll(() => page.locator('dl').textContent(), { timeout: 20_000 }).toBe('Caféclosed on Mondays');
    expect(errors).toEqual([]);
  });

  it('refuses a second page, whose versions would overwrite those of the first', async () => {
    const context = await browser.newContext();
    const [first, second] = [await context.newPage(), await context.newPage()];
    await first.goto(url);
    await expect.poll(() => first.evaluate('navigator.locks.query().then(({ held }) => held.length)')).toBe(1);
    const [error] = await Promise.all([second.waitForEvent('pageerror'), second.goto(url)]);
    expect(error.message).toContain('is in use by another page');
    await first.close();
    await second.reload();
    await second.getByLabel('Title').fill('Bakery');
    await second.getByLabel('Text').fill('open');
    await second.getByRole('button', { name: 'Save' }).click();
    await second.locator('dd', { hasText: 'open' }).waitFor();
  });

  it("passes the backends' common suite on IndexedDB", async () => {
    const contents = `
      import { openLevelBackend } from '@kontiki/mvcc/level';
      import { backendSuite } from '@kontiki/mvcc/testing';
      import { Level } from 'level';
      globalThis.setImmediate = setTimeout; // for the manual clock of the suite
      const newPlace = (name = crypto.randomUUID()) => ({ open: () => openLevelBackend({ db: new Level(name) }) });
      globalThis.runSuite = async () => {
        const results = [];
        for (const { name, run } of backendSuite(newPlace, { durable: true }))
          results.push(await run().then(() => 'passed', (error) => name + ': ' + error));
        return [...new Set(results)];
      };`;
    expect(await evaluate(contents, 'runSuite()')).toEqual(['passed']);
  });

  it.each(['root', "root.sublevel('a').sublevel('b')"])('commits to %s with strict durability', async (db) => {
    const contents = `
      import { openLevelBackend } from '@kontiki/mvcc/level';
      import { Level } from 'level';
      const durabilities = new Set();
      const { transaction } = IDBDatabase.prototype;
      IDBDatabase.prototype.transaction = function (...args) {
        const created = transaction.apply(this, args);
        if (created.mode === 'readwrite') durabilities.add(created.durability);
        return created;
      };
      const open = (root = new Level('durable')) => openLevelBackend({ db: ${db} }).then((backend) => [backend, root]);
      globalThis.run = async () => {
        const [backend, root] = await open();
        backend.put('t', Uint8Array.of(1), Uint8Array.of(7));
        await backend.commit();
        await root.close();
        const [again, second] = await open();
        const value = [...again.get('t', Uint8Array.of(1))];
        await again.close();
        await second.close();
        // It would wait for a connection that was left open.
        await Level.destroy('durable');
        return { durabilities: [...durabilities], value };
      };`;
    expect(await evaluate(contents, 'run()')).toEqual({ durabilities: ['strict'], value: [7] });
  });

  /** Loads a module into a new page, and evaluates an expression there. */
  async function evaluate(contents: string, expression: string): Promise<unknown> {
    const stdin = { contents, resolveDir: import.meta.dirname };
    const { outputFiles } = buildSync({
      stdin,
      bundle: true,
      write: false,
      conditions: ['@kontiki/source'],
      external: ['node:*'],
    });
    const page = await browser.newPage();
    await page.goto(url);
    await page.evaluate(outputFiles[0]!.text);
    return page.evaluate(expression);
  }
});
