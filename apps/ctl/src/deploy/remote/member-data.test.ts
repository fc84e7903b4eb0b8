import { expect, it } from 'vitest';
import type { Service } from '../plan/model.js';
import { storedRevision } from './member-data.js';
import type { RemoteShell } from './remote-shell.js';

const SERVICE = { dataDirectory: '/data', walDirectory: '/log' } as Service;
const revisionWith = (run: (script: string) => Promise<Buffer>) =>
  storedRevision({ run } as unknown as RemoteShell, SERVICE);

it.each([7, 77_607_422_100])('finds the revision %d that a restore must exceed, with the log', async (hashRevision) => {
  const revision = await revisionWith(async (script) => {
    expect(script).toMatch(/stored_revision'? '?\/data'? '?\/log/);
    return Buffer.from(JSON.stringify({ hash: 3_000_000_000, hashRevision, compactRevision: 5 }));
  });
  expect(revision).toBe(hashRevision);
});

it('knows no revision of data that cannot be read', async () => {
  expect(await revisionWith(() => Promise.reject(new Error('corrupt at 12')))).toBeUndefined();
  expect(await revisionWith(async () => Buffer.from('{"hash":12}'))).toBeUndefined();
});
