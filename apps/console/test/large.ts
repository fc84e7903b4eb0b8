// Fills a server with keys and measures the console with them: `npm run tool -- console --keys 1000000 --rounds 5`
// `--steps` is a regular expression for the titles of the steps in the browser.
import { parseArgs } from 'node:util';
import { findChromium, ServerProcess } from '@kontiki-tools/harness';
import { chromium } from 'playwright-core';
import { ConsolePage } from './console-page.js';
import { measureDisturbance, quantile } from './disturbance.js';
import { type Measured, measure } from './measure.js';

const { values } = parseArgs({
  options: {
    keys: { type: 'string', default: '1000000' },
    rounds: { type: 'string', default: '5' },
    steps: { type: 'string', default: '' },
  },
});
const count = Number(values.keys);
const rounds = Number(values.rounds);
const FOLDERS = 1000;
/** A million such values are more than the member keeps in memory. */
const VALUE_BYTES = 100;
const BATCH = 5000;
const CONCURRENT = 4;
/** The only key that the search finds. */
const NEEDLE = 'needle';

const launchOptions = findChromium() ?? process.exit(1);
const server = await ServerProcess.start({ kind: 'kontiki', flags: [`--max-txn-ops=${BATCH}`] });
const browser = await chromium.launch(launchOptions);
try {
  console.log(`writing ${count.toLocaleString('en')} keys ...`);
  const client = await ConsolePage.create(browser, server.clientUrl);
  await fill(client);
  const results = new Map<string, Measured[]>();
  for (let round = 1; round <= rounds; round++) {
    // Each has a cache of its own, so that everything is loaded again.
    const web = await ConsolePage.create(browser, server.clientUrl);
    // A new window of Chromium first loads pages of its own.
    await web.page.waitForTimeout(2000);
    for (const [title, run] of stepsOf(web).filter(([title]) => new RegExp(values.steps).test(title)))
      results.set(title, [...(results.get(title) ?? []), await measure(web, run)]);
    if (round === 1)
      console.log(`the page and what it loads at first: ${await transferredKilobytes(web)} KB, compressed`);
    await web.page.context().close();
  }
  console.log(`medians of ${rounds} rounds:`);
  for (const [title, all] of results) {
    const of = (name: keyof Measured, digits = 0): string =>
      quantile(
        all.map((each) => each[name]),
        0.5,
      ).toFixed(digits);
    console.log(
      `${title.padEnd(38)} ${of('seconds', 2)} s, longest frame ${of('longestFrameMs')} ms; ` +
        `processor time: ${of('workMs')} ms, longest task ${of('longestTaskMs')} ms`,
    );
  }
  await measureDisturbance(client, server.endpoint, rounds);
} finally {
  await browser.close();
  await server.dispose();
}

function stepsOf(web: ConsolePage): readonly (readonly [title: string, run: () => Promise<void>])[] {
  const { page } = web;
  return [
    [
      'first load, until keys are visible',
      async () => {
        await page.goto(`${web.url}/console/#/keys`);
        await page.getByRole('treeitem').first().waitFor();
      },
    ],
    [
      'table of all keys, with sizes',
      async () => {
        await page.goto('about:blank');
        await page.goto(`${web.url}/console/#/keys`);
        await page.locator('.data tr:has(a:text-is("group-000/")) td.number span').waitFor();
      },
    ],
    [
      'table of a folder with half of the keys',
      async () => {
        await page.locator('.data a:text-is("flat/")').click();
        await page.locator('.data .id').first().waitFor();
      },
    ],
    [
      'sizes by prefix of all keys',
      async () => {
        await web.open('#/keys?tab=usage');
        await page.locator('.share').first().waitFor();
      },
    ],
    [
      'scroll through the list',
      async () => {
        await web.choose('List');
        await page.getByRole('treeitem', { name: 'flat/' }).first().waitFor();
        await page.getByRole('tree').hover();
        for (let i = 0; i < 100; i++) {
          await page.mouse.wheel(0, 800);
          await page.waitForTimeout(16);
        }
      },
    ],
    [
      'search all keys',
      async () => {
        await page.getByPlaceholder('Search').fill(NEEDLE);
        await page.getByText(`Found 1 in ${(count + 1).toLocaleString('en')} keys`).waitFor({ timeout: 120_000 });
      },
    ],
  ];
}

async function transferredKilobytes({ page }: ConsolePage): Promise<string> {
  const bytes = await page.evaluate<number>(
    `performance.getEntries().reduce((sum, { encodedBodySize, name }) => sum + (/\\/v3\\/|json/.test(name) ? 0 : (encodedBodySize ?? 0)), 0)`,
  );
  return (bytes / 1000).toFixed(0);
}

async function fill(web: ConsolePage): Promise<void> {
  const nameOf = (i: number): string =>
    i % 2 === 1 ? `flat/${i}` : `group-${String((i / 2) % FOLDERS).padStart(3, '0')}/service-${i}/config`;
  let next = 0;
  const write = async (): Promise<void> => {
    while (next < count) {
      const first = next;
      next += BATCH;
      const indexes = Array.from({ length: Math.min(BATCH, count - first) }, (_, i) => first + i);
      const success = indexes.map((i) => ({
        request_put: { key: btoa(nameOf(i)), value: btoa(`value ${i}`.padEnd(VALUE_BYTES, '.')) },
      }));
      await web.call('kv/txn', { success });
    }
  };
  await Promise.all(Array.from({ length: CONCURRENT }, write));
  await web.put(`group-999/${NEEDLE}`, 'here');
}
