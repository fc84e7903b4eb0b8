import { readFileSync } from 'node:fs';
import { format } from 'node:util';
import { expect, it } from 'vitest';
import * as recipes from '../src/recipes/index.js';
import { TestEnvironment } from './support/environment.js';

it("the guide's two versions of a configuration print what it shows", async () => {
  const page = readFileSync(new URL('../../../docs/guides/change-a-running-system.md', import.meta.url), 'utf8');
  const [, program, output] = /## Settings.+?```js\n(.+?)```\n\n```text\n(.+?)```/s.exec(page)!;
  const body = program!.replace(/^import (\{.+\}) from '@kontiki\/client\/recipes';$/m, 'const $1 = recipes;');
  const AsyncFunction = (async () => {}).constructor as FunctionConstructor;
  const environment = new TestEnvironment();
  let printed = '';
  const log = (value: unknown): string => (printed += `${format(value)}\n`);
  await new AsyncFunction('recipes', 'client', 'console', body)(recipes, environment.client(), { log });
  expect(printed).toBe(output);
  await environment.close();
});
