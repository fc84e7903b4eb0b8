import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { clientRoutes, type EndpointDependencies } from './routes.js';

it('docs/reference/http.md has every route of client addresses', () => {
  const page = readFileSync(new URL('../../../../docs/reference/http.md', import.meta.url), 'utf8');
  const routes = clientRoutes({ metrics: {} } as EndpointDependencies);
  // `/livez/<check>` is in the table of checks.
  const entryOf = (path: string): RegExp => {
    const check = /^\/(?:live|ready)z\/(.+)/.exec(path)?.[1];
    return new RegExp(check === undefined ? `^- (\`\\S+\`, )?\`${path}\`[, ]` : `^\\| \`${check}\` \\|`, 'm');
  };
  const missing = [...routes.keys()].filter((path) => !entryOf(path).test(page));
  expect(missing).toEqual([]);
});
