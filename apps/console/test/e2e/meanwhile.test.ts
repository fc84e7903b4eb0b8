import { findChromium, ServerProcess } from '@kontiki-tools/harness';
import { type Browser, chromium } from 'playwright-core';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { ConsolePage } from '../console-page.js';

const launchOptions = findChromium();

describe.skipIf(launchOptions === undefined)('the console when a key changes meanwhile, or a response is lost', () => {
  let server: ServerProcess;
  let browser: Browser;
  let web: ConsolePage;

  beforeAll(async () => {
    [server, browser] = await Promise.all([ServerProcess.start({ kind: 'kontiki' }), chromium.launch(launchOptions)]);
  }, 180_000);

  beforeEach(async () => {
    web = await ConsolePage.create(browser, server.clientUrl);
  });

  afterEach(() => web.page.context().close());

  afterAll(async () => {
    await browser?.close();
    await server?.dispose();
  });

  const see = (text: string): Promise<void> => web.page.getByText(text).first().waitFor();

  const chooseFile = (text: string): Promise<void> =>
    web.page
      .locator('input[type=file]')
      .setInputFiles({ name: 'f', mimeType: 'text/plain', buffer: Buffer.from(text) });

  async function recreate(key: string): Promise<void> {
    await web.call('kv/deleterange', { key: btoa(key) });
    await see('does not exist');
    await web.put(key, 'second');
    await web.page.locator('.value').getByText('second').waitFor();
  }

  /** The next transaction is applied, and the page gets no response. */
  async function loseResponse(): Promise<void> {
    await web.page.route(/kv\/txn/, (route) => route.fetch().then(() => route.abort()), { times: 1 });
  }

  it('keeps the typed time to live while the key is deleted and written again', async () => {
    await web.put('ttl', 'first');
    await web.open('#/keys?key=ttl');
    await web.act('Change the time to live…');
    const field = web.page.getByLabel('Time to live, seconds');
    await field.fill('900');
    await recreate('ttl');
    expect(await field.inputValue()).toBe('900');
    await see('was deleted and written again');
    await web.confirm('Save');
    await web.page.locator('.facts').getByText('Lease').waitFor();
  });

  it('does not replace a key with a file if the key was deleted and written again', async () => {
    await web.put('file', 'first');
    await web.open('#/keys?key=file');
    await web.act('Upload another value…');
    await recreate('file');
    await chooseFile('mine');
    await web.confirm('Save');
    await see('The key has changed meanwhile');
    expect(await web.stored('file')).toBe('second');
  });

  it.each([
    ['Theirs', '\xff\x00\xfe'],
    ['Mine', 'mine'],
  ])('stores the bytes of "%s" if the other value is no text', async (side, expected) => {
    await web.put(side, 'text');
    await web.open(`#/keys?key=${side}`);
    await web.click('Edit');
    await web.write('mine');
    await web.put(side, '\xff\x00\xfe');
    await web.save();
    await web.choose(side);
    await web.picture('merge-bytes');
    await web.click('Use the merged text');
    await web.save();
    await web.button('Edit').waitFor();
    expect(await web.stored(side)).toBe(expected);
  });

  it('saves over its own text whose response was lost', async () => {
    await web.put('own', 'first');
    await web.open('#/keys?key=own');
    await web.click('Edit');
    await web.write('mine');
    await loseResponse();
    await web.save();
    await web.page.locator('.editor .problem').waitFor();
    await web.write('mine again');
    await web.save();
    await web.button('Edit').waitFor();
    expect(await web.stored('own')).toBe('mine again');
  });
});
