import { expect, it } from 'vitest';
import { inMemoryRepository } from '../src/repository.js';
import { nameLookups } from '../src/rules/name-lookups.js';

it.each([
  ["import { lookup } from 'node:dns/promises';", 1],
  ["import type { LookupAddress } from 'node:dns';", 0],
  ["import { connect } from 'node:net'; connect({ host, port });", 1],
  ["import { connect } from 'node:net'; connect({ host, port, lookup }); connect({ path });", 0],
  ["import { connect as secure } from 'node:tls'; (custom ?? secure)(options);", 1],
  ["const { request: plain } = process.getBuiltinModule('node:http'); plain(url);", 1],
  ["import { connect } from './session.js'; connect(settings);", 0],
])('%s has %i findings, and none in a test', (text, count) => {
  const repository = inMemoryRepository({ 'apps/server/src/a.ts': text, 'apps/server/src/a.test.ts': text });
  expect(nameLookups(repository)).toHaveLength(count);
});
