import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Authority, findChromium, ServerProcess } from '@kontiki-tools/harness';
import { chromium } from 'playwright-core';
import { expect, it, onTestFinished } from 'vitest';
import { violationsOf } from '../console-page.js';

const DAY_MS = 86_400_000;
const launchOptions = findChromium();

it.skipIf(launchOptions === undefined)(
  'the page Cluster warns of a certificate until it is renewed',
  { timeout: 120_000 },
  async () => {
    const authority = await Authority.create('test');
    const issue = (days: number) =>
      authority.issue({ addresses: ['127.0.0.1'], fromMs: -300 * DAY_MS, untilMs: days * DAY_MS });
    const server = await ServerProcess.start({
      kind: 'kontiki',
      tls: { ...(await issue(20)), ca: authority.certificate },
    });
    onTestFinished(() => server.dispose());
    const browser = await chromium.launch(launchOptions);
    onTestFinished(() => browser.close());
    const page = await browser.newPage({ locale: 'en', ignoreHTTPSErrors: true });
    page.setDefaultTimeout(60_000);
    await page.goto(`${server.clientUrl}/console/#/cluster`);
    await page.getByRole('alert').getByText('the certificate expires on').waitFor();
    expect(await violationsOf(page)).toEqual([]);
    if (process.env['KONTIKI_PICTURES'])
      await page.screenshot({ path: join(process.env['KONTIKI_PICTURES'], 'certificates.png') });

    const { cert, key } = await issue(200);
    writeFileSync(join(server.directory, 'server.crt'), cert);
    writeFileSync(join(server.directory, 'server.key'), key);
    await page.getByText('certificates and CAs of the members are valid until').waitFor();
  },
);

it.skipIf(launchOptions === undefined)('the login explains a certificate that has a common name', async () => {
  const server = await ServerProcess.start({ kind: 'kontiki' });
  onTestFinished(() => server.dispose());
  const browser = await chromium.launch(launchOptions);
  onTestFinished(() => browser.close());
  const page = await browser.newPage({ locale: 'en' });
  page.setDefaultTimeout(60_000);
  // As a member with authentication responds to such a browser.
  const body = 'CommonName of client sending a request against gateway will be ignored and not used as expected\n';
  await page.route('**/v3/**', (route) => route.fulfill({ status: 400, body }));
  await page.route('**/settings.json', (route) =>
    route.fulfill({ json: { member: 'm1', clusterId: 'c1', needsLogin: true } }),
  );
  await page.goto(`${server.clientUrl}/console/`);
  await page.locator('form input').first().fill('root');
  await page.locator('input[type=password]').fill('secret');
  await page.keyboard.press('Enter');
  expect(await page.locator('.problem').textContent()).toContain('--no-login');
});
