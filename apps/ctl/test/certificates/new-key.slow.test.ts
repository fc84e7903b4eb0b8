import { createPrivateKey, X509Certificate } from 'node:crypto';
import { rmSync } from 'node:fs';
import { expect, it } from 'vitest';
import { Workbench } from './workbench.js';

async function prepared(): Promise<Workbench> {
  const bench = new Workbench();
  await bench.ctl('cluster init m1=127.0.0.1,db.example.com --dir @/c');
  return bench;
}

it('--new-key replaces only the named key, and keeps the names and usages of its certificate', async () => {
  using bench = await prepared();
  const before = bench.contents('c');
  const { code, stdout } = await bench.ctl('cert renew m1 --new-key --dir @/c');
  expect([code, stdout]).toEqual([0, expect.stringContaining('replace-ca start')]);
  const after = bench.contents('c');
  const changed = Object.keys(after).filter((name) => after[name] !== before[name]);
  expect(changed.sort()).toEqual(['m1/member.crt', 'm1/member.key']);
  const { subject, subjectAltName, keyUsage } = new X509Certificate(before['m1/member.crt']!);
  const renewed = new X509Certificate(after['m1/member.crt']!);
  expect([renewed.subject, renewed.subjectAltName, renewed.keyUsage]).toEqual([subject, subjectAltName, keyUsage]);
  expect(renewed.checkPrivateKey(createPrivateKey(after['m1/member.key']!))).toBe(true);
});

it('after a kill between the key and its certificate, the old key is not certified again', async () => {
  using bench = await prepared();
  const old = bench.read('c/m1/member.crt');
  await bench.ctl('cert renew m1 --new-key --dir @/c');
  bench.write('c/m1/member.crt', old);
  expect(await bench.ctl('cert renew --dir @/c')).toMatchObject({
    code: 1,
    stderr: expect.stringMatching('--new-key'),
  });
  for (const line of ['cert renew m1 --new-key --dir @/c', 'cert check @/c'])
    expect(await bench.ctl(line)).toMatchObject({ code: 0, stderr: '' });
});

it.each(['ca --dir @/c', '@/c/m1/member.crt --ca-cert @/c/ca/1/ca.crt --ca-key @/c/ca/1/ca.key'])(
  'cert renew %s refuses --new-key instead of keeping the key',
  async (words) => {
    using bench = await prepared();
    const before = bench.contents('c');
    expect(await bench.ctl(`cert renew ${words} --new-key`)).toMatchObject({ code: 128 });
    expect(bench.contents('c')).toEqual(before);
  },
);

it('cert issue names earlier certificates of the user, also in a folder without a record of them', async () => {
  using bench = await prepared();
  const unrecorded = bench.read('c/cluster.json');
  const issue = async (): Promise<string> => {
    rmSync(bench.at('c/alice'), { recursive: true, force: true });
    return (await bench.ctl('cert issue alice --offline --dir @/c')).stdout;
  };
  expect(await issue()).not.toContain('Warning');
  expect(await issue()).toMatch(/Warning: an earlier certificate.*replace-ca/);
  bench.write('c/cluster.json', unrecorded);
  expect(await issue()).toContain('Any earlier certificate');
});

it("--new-key without names replaces every key except the CA's", async () => {
  using bench = await prepared();
  const before = bench.contents('c');
  await bench.ctl('cert renew --new-key --dir @/c');
  const kept = Object.entries(bench.contents('c')).filter(([name, text]) => text === before[name]);
  expect(kept.map(([name]) => name).filter((name) => name.endsWith('.key'))).toEqual(['ca/1/ca.key']);
  expect(await bench.ctl('cert check @/c')).toMatchObject({ code: 0, stderr: '' });
});
