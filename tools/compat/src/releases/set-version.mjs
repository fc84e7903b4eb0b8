#!/usr/bin/env node
// Writes the version of the package `kontiki` into the other files that have it, after `changeset version` has changed it.
import { readFileSync, writeFileSync } from 'node:fs';

const root = new URL('../../../../', import.meta.url);
const { version } = JSON.parse(readFileSync(new URL('apps/server/package.json', root), 'utf8'));
const places = {
  'packages/cluster/src/version.ts': /(?<=KONTIKI_VERSION = ')[^']+/,
  'deploy/helm/kontiki/Chart.yaml': /(?<=^(?:appVersion|version): ).+/gm,
};
for (const [path, pattern] of Object.entries(places)) {
  const file = new URL(path, root);
  writeFileSync(file, readFileSync(file, 'utf8').replace(pattern, version));
}
