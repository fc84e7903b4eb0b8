import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import type { Browser, Locator, Page } from 'playwright-core';

/** What axe reports of one rule. */
interface Violation {
  readonly id: string;
  readonly nodes: readonly { readonly html: string }[];
}

const AXE = createRequire(import.meta.url).resolve('axe-core/axe.min.js');

/** Rules of WCAG 2 A and AA that a page breaks. */
export async function violationsOf(page: Page): Promise<readonly string[]> {
  if (!(await page.evaluate('"axe" in globalThis'))) await page.evaluate(readFileSync(AXE, 'utf8'));
  // To preload style sheets, axe adds <style> elements, which the policy of the page forbids.
  const violations = await page.evaluate<readonly Violation[]>(
    `axe.run(document, { preload: false, resultTypes: ['violations'], runOnly: ['wcag2a', 'wcag2aa', 'wcag21aa', 'wcag22aa'] }).then(({ violations }) => violations)`,
  );
  return violations.flatMap(({ id, nodes }) => nodes.map(({ html }) => `${id}: ${html.slice(0, 200)}`));
}

/** A browser page with the console of a member, and requests to that member beside it. */
export class ConsolePage {
  readonly page: Page;
  readonly url: string;
  /** What the browser complained about, and requests to other servers. */
  readonly complaints: string[] = [];
  #token = '';

  private constructor(page: Page, url: string) {
    this.page = page;
    this.url = url;
  }

  /** @param url  of the member, `http://host:port` */
  static async create(browser: Browser, url: string): Promise<ConsolePage> {
    const context = await browser.newContext({ locale: 'en', viewport: { width: 1280, height: 800 } });
    const page = await context.newPage();
    // After a slow read the page rests for up to 30 s before it follows changes.
    page.setDefaultTimeout(60_000);
    const result = new ConsolePage(page, url);
    page.on('pageerror', ({ message }) => result.complaints.push(message));
    page.on('console', (message) => {
      // The browser reports each response with an error status; the page shows those itself.
      if (message.type() === 'error' && !message.text().startsWith('Failed to load resource'))
        result.complaints.push(message.text());
    });
    page.on('request', (request) => {
      if (!/^(blob:)?http/.test(request.url()) || !request.url().includes(url)) result.complaints.push(request.url());
    });
    return result;
  }

  /** Follows a link of the page, which is loaded the first time. @param path  such as `#/keys?key=a` */
  async open(path: string): Promise<void> {
    await this.page.goto(`${this.url}/console/${path}`);
  }

  button(name: string): Locator {
    return this.page.getByRole('button', { name, exact: true });
  }

  click(name: string): Promise<void> {
    return this.button(name).click();
  }

  /** Presses the button of the open dialog. */
  confirm(name: string): Promise<void> {
    return this.page.getByRole('dialog').getByRole('button', { name, exact: true }).click();
  }

  /** Saves the edited value of an existing key, and accepts the difference. */
  async save(): Promise<void> {
    await this.click('Save');
    await this.confirm('Save');
  }

  /** Chooses from the menu of the key or folder that is shown. */
  async act(name: string): Promise<void> {
    await this.click('Actions');
    await this.page.getByRole('menuitem', { name }).click();
  }

  /** Chooses from a row of options. */
  choose(name: string): Promise<void> {
    return this.page.locator('.choice span').getByText(name, { exact: true }).click();
  }

  /** Replaces the text of the editor. */
  async write(text: string): Promise<void> {
    await this.page.locator('.cm-content').click();
    await this.page.keyboard.press('Control+A');
    // When typing over coloured text, Chromium tries to keep its style inline. The policy prevents it, and the editor needs none.
    await this.page.keyboard.press('Delete');
    await this.page.keyboard.insertText(text);
  }

  violations(): Promise<readonly string[]> {
    return violationsOf(this.page);
  }

  async logIn(name: string, password: string): Promise<void> {
    const { token } = await this.call<{ readonly token: string }>('auth/authenticate', { name, password });
    this.#token = token;
  }

  /** Calls the member without the page. */
  async call<Response>(method: string, request: object): Promise<Response> {
    const headers: Record<string, string> = this.#token === '' ? {} : { Authorization: this.#token };
    const response = await fetch(`${this.url}/v3/${method}`, {
      method: 'POST',
      headers,
      body: JSON.stringify(request),
    });
    if (!response.ok) throw new Error(`${method}: ${await response.text()}`);
    return (await response.json()) as Response;
  }

  put(key: string, value: string, lease = '0'): Promise<unknown> {
    return this.call('kv/put', { key: btoa(key), value: btoa(value), lease });
  }

  /** Writes keys, many in a transaction. */
  async putAll(keys: readonly string[], value = 'v'): Promise<void> {
    for (let at = 0; at < keys.length; at += 128) {
      const success = keys.slice(at, at + 128).map((key) => ({ request_put: { key: btoa(key), value: btoa(value) } }));
      await this.call('kv/txn', { success });
    }
  }

  /** Of the keys in a folder, whose name ends with `/`. */
  async count(folder: string): Promise<number> {
    const request = { key: btoa(folder), range_end: btoa(`${folder.slice(0, -1)}0`), count_only: true };
    return Number((await this.call<{ readonly count?: string }>('kv/range', request)).count ?? 0);
  }

  /** @returns the id of a new lease, for {@link put} */
  async grant(ttlSeconds: number, id = '0'): Promise<string> {
    return (await this.call<{ readonly ID: string }>('lease/grant', { TTL: ttlSeconds, ID: id })).ID;
  }

  /**
   * Only when `KONTIKI_PICTURES` names a folder: for a look at the pages. The second picture is in Chinese; the menu is
   * behind a dialog, so its option is pressed by a script.
   */
  async picture(name: string): Promise<void> {
    const folder = process.env['KONTIKI_PICTURES'];
    if (folder === undefined) return;
    for (const [language, next] of [
      ['en', '中文'],
      ['zh', 'English'],
    ]) {
      await this.page.screenshot({ path: join(folder, `${name}-${language}.png`) });
      await this.page.locator('.top').getByText(next!, { exact: true }).dispatchEvent('click');
    }
    await this.page.evaluate('localStorage.clear()');
  }

  async stored(key: string): Promise<string | undefined> {
    const { kvs } = await this.call<{ kvs?: readonly { value?: string }[] }>('kv/range', { key: btoa(key) });
    return kvs?.[0] && atob(kvs[0].value ?? '');
  }
}
