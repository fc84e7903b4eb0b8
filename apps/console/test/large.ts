// Fills a server with keys and measures the console with them: `npm run console -- --keys 1000000 --rounds 5`
import { parseArgs } from 'node:util';
import { findChromium, ServerProcess } from '@kontiki-tools/harness';
import { chromium } from 'playwright-core';
import { ConsolePage } from './console-page.js';
import { type Measured, measure } from './measure.js';

const { values } = parseArgs({
  options: { keys: { type: 'string', default: '1000000' }, rounds: { type: 'string', default: '5' } },
});
const count = Number(values.keys);
const rounds = Number(values.rounds);
const FOLDERS = 1000;
const BATCH = 5000;
const CONCURRENT = 4;
/** The only key that the search finds. */
const NEEDLE = 'needle';

const launchOptions = findChromium() ?? process.exit(1);
const server = await ServerProcess.start({ kind: 'kontiki', flags: [`--max-txn-ops=${BATCH}`] });
const browser = await chromium.launch(launchOptions);
try {
  console.log(`writing ${count.toLocaleString('en')} keys ...`);
  await fill(await ConsolePage.create(browser, server.clientUrl));
  const results = new Map<string, Measured[]>();
  for (let round = 1; round <= rounds; round++) {
    // Each has a cache of its own, so that everything is loaded again.
    const web = await ConsolePage.create(browser, server.clientUrl);
    // A new window of Chromium first loads pages of its own.
    await web.page.waitForTimeout(2000);
    for (const [title, run] of stepsOf(web))
      results.set(title, [...(results.get(title) ?? []), await measure(web, run)]);
    if (round === 1)
      console.log(`the page and what it loads at first: ${await transferredKilobytes(web)} KB, compressed`);
    await web.page.context().close();
  }
  console.log(`medians of ${rounds} rounds:`);
  for (const [title, all] of results) {
    const of = (name: keyof Measured, digits = 0): string => median(all.map((each) => each[name])).toFixed(digits);
    console.log(
      `${title.padEnd(38)} ${of('seconds', 2)} s, longest frame ${of('longestFrameMs')} ms; ` +
        `processor time: ${of('workMs')} ms, longest task ${of('longestTaskMs')} ms`,
    );
  }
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
      'scroll through the list',
      async () => {
        await web.choose('List');
        await page.getByRole('treeitem', { name: 'group-000/' }).first().waitFor();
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

function median(numbers: readonly number[]): number {
  return numbers.toSorted((a, b) => a - b)[Math.floor(numbers.length / 2)]!;
}

async function fill(web: ConsolePage): Promise<void> {
  const nameOf = (i: number): string => `group-${String(i % FOLDERS).padStart(3, '0')}/service-${i}/config`;
  let next = 0;
  const write = async (): Promise<void> => {
    while (next < count) {
      const first = next;
      next += BATCH;
      const indexes = Array.from({ length: Math.min(BATCH, count - first) }, (_, i) => first + i);
      const success = indexes.map((i) => ({ request_put: { key: btoa(nameOf(i)), value: btoa(`value ${i}`) } }));
      await web.call('kv/txn', { success });
    }
  };
  await Promise.all(Array.from({ length: CONCURRENT }, write));
  await web.put(`group-999/${NEEDLE}`, 'here');
}
