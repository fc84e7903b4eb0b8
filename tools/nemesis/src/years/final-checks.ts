import assert from 'node:assert/strict';
import { X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { createClient } from '@kontiki/client';
import { until } from '@kontiki-tools/harness';
import type { GoodTeam } from './good-team.js';
import { MEMBERS, type Operator } from './operator.js';
import type { Site } from './site.js';

/** Each check returns its figures, or throws. */
export function finalChecks(
  site: Site,
  operator: Operator,
  team: GoodTeam,
): Readonly<Record<string, () => Promise<string>>> {
  return {
    'the cluster has three voters and no alarm': () => checkMembers(site),
    'each member still writes its audit log, whose chain is intact': () => checkAuditLogs(site, operator),
    'the last backup restores': () => checkRestore(site, operator, team),
  };
}

/** When the certificates on the machines expire. */
export function expiriesMs(site: Site): readonly number[] {
  return [
    ...MEMBERS.map((name) => readFileSync(site.path('machines', name, name, 'member.crt'))),
    ...['team-a-app', 'team-b-app', 'anonymous'].map((name) => site.tlsOf(name).cert),
  ].map((pem) => Date.parse(new X509Certificate(pem).validTo));
}

async function checkMembers(site: Site): Promise<string> {
  const list = await site.asAdmin('kontikictl member list');
  const voters = list
    .split('\n')
    .map((line) => /, started, (\w+), .*, false$/.exec(line)?.[1])
    .sort();
  assert.deepEqual(voters, MEMBERS, list);
  assert.equal(await site.asAdmin('kontikictl alarm list'), '');
  return voters.join(', ');
}

async function checkAuditLogs(site: Site, operator: Operator): Promise<string> {
  const sizes: string[] = [];
  for (const [i, name] of MEMBERS.entries()) {
    const key = `team-a/last/${name}`;
    const client = createClient({ endpoints: operator.endpoints[i]!, tls: site.tlsOf('team-a-app') });
    await client.put(key, '').finally(() => client.close());
    const file = site.path('machines', name, `${name}.audit.log`);
    await until(() => readFileSync(file, { flag: 'a+' }).includes(key), `${key} in ${file}`, { timeoutMs: 5000 });
    await site.run(`cd machines/${name}; kontikid audit verify ${name}.audit*.log*`);
    const lines = [...readFileSync(file, 'utf8').matchAll(/"number":(\d+)/g)].at(-1)![1];
    sizes.push(
      `${name} wrote ${lines} lines and keeps ${await site.run(`cat machines/${name}/*.audit* | wc -c`)} bytes`,
    );
  }
  return sizes.join(', ');
}

async function checkRestore(site: Site, operator: Operator, team: GoodTeam): Promise<string> {
  const revision = /"Revision" : (\d+)/.exec(await site.asAdmin('kontikictl put last write --write-out fields'))![1];
  const describe = (): Promise<string> =>
    site.asAdmin(`set -o pipefail
      kontikictl get '' --prefix --keys-only | grep -c .
      kontikictl get '' --prefix | sha256sum
      kontikictl user list
      kontikictl role list`);
  const before = await describe();
  const list = (): Promise<string> => site.run('kontikictl backup list --from machines/backup/changes');
  await until(async () => (await list()).includes(` to ${revision},`), `a backup of revision ${revision}`, {
    intervalMs: 1000,
    timeoutMs: 15_000,
  });
  await operator.restore(revision!);
  assert.equal(await describe(), before);
  for (const login of ['certificate', 'password'] as const) {
    const client = team.connect(login);
    await client.put('team-a/restored', login).finally(() => client.close());
  }
  return `${before.split('\n')[0]} keys of revision ${revision}, with the users, quotas and latest password`;
}
