import { globSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { nodeVersionProblem, OLDEST_NODE } from './node-version.js';

it.each(['22.20.0', '25.99.0', '26.0.0', '26.2.0', '26.14.9'])('Node %s is refused', (version) => {
  expect(nodeVersionProblem(version)).toContain(`needs Node 26.15 or newer, and this is ${version}`);
});

it.each(['26.15.0', '26.100.0', '27.0.0', '27.0.0-nightly1', '100.0.0'])('Node %s is accepted', (version) => {
  expect(nodeVersionProblem(version)).toBeUndefined();
});

it('the manifests require the same version', () => {
  const root = fileURLToPath(new URL('../../../..', import.meta.url));
  const ranges = globSync(['package.json', '{apps,packages}/*/package.json'], { cwd: root }).flatMap(
    (path) => JSON.parse(readFileSync(`${root}/${path}`, 'utf8')).engines?.node ?? [],
  );
  expect(new Set(ranges)).toEqual(new Set([`>=${OLDEST_NODE}`]));
});
