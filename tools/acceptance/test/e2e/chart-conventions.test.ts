/** The chart in other people's setups: as a dependency, on OpenShift, with network policies and object storage. */
import { execFileSync } from 'node:child_process';
import { cpSync, lstatSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findHelm, repositoryRoot } from '@kontiki-tools/harness';
import { describe, expect, it, onTestFinished } from 'vitest';
import { hasHelm, type KubernetesObject, renderChart } from '../../src/manifests.js';

const chart = join(repositoryRoot, 'deploy', 'helm', 'kontiki');
const find = (objects: readonly KubernetesObject[], kind: string): KubernetesObject =>
  objects.find((object) => object.kind === kind)!;

it.each(['rules.yml', 'backup-rules.yml', 'dashboard.json'])('the chart has a current copy of ops/%s', (name) => {
  const copy = join(chart, 'files', name);
  expect(lstatSync(copy).isFile()).toBe(true);
  expect(readFileSync(copy, 'utf8'), `run: cp ops/${name} deploy/helm/kontiki/files`).toBe(
    readFileSync(join(repositoryRoot, 'ops', name), 'utf8'),
  );
});

describe.skipIf(!hasHelm)('the chart', () => {
  it('is a conditional dependency, also under an alias', () => {
    const parent = mkdtempSync(join(tmpdir(), 'kontiki-parent-'));
    onTestFinished(() => rmSync(parent, { recursive: true }));
    cpSync(chart, join(parent, 'charts', 'kontiki'), { recursive: true, verbatimSymlinks: true });
    const dependencies = [{ name: 'kontiki', version: '>=0.0.0-0', alias: 'keyStore', condition: 'keyStore.enabled' }];
    const manifest = { apiVersion: 'v2', name: 'shop', version: '1.0.0', dependencies };
    writeFileSync(join(parent, 'Chart.yaml'), JSON.stringify(manifest));
    const render = (isEnabled: boolean): string =>
      execFileSync(findHelm()!, ['template', 'shop', parent, `--set=keyStore.enabled=${isEnabled}`]).toString();
    expect(render(true)).toContain('serviceName: shop-keystore-headless');
    expect(render(false).trim()).toBe('');
    expect(() => renderChart({ enabled: false })).toThrow('condition');
  });

  it('refuses force-new-cluster for several members', () => {
    const render = (members: number, value: unknown) => () =>
      renderChart({ members, flags: { 'force-new-cluster': value } });
    for (const value of [true, 'true']) expect(render(3, value)).toThrow('separate cluster');
    expect(render(3, false)).not.toThrow();
    expect(render(1, true)).not.toThrow();
  });

  // Kubernetes applies it to parallel pods only from 1.34. The scenario `chart-update` observes a real update.
  it('sets minReadySeconds above the cache time of CoreDNS, also with the values of an earlier chart', () => {
    const secondsOf = (values: object): number => find(renderChart(values), 'StatefulSet').spec.minReadySeconds ?? 0;
    expect(secondsOf({})).toBeGreaterThan(30);
    expect(secondsOf({ minReadySeconds: null, networkPolicy: null, restore: { s3: null } })).toBeGreaterThan(30);
    expect(secondsOf({ minReadySeconds: 0 })).toBe(0);
  });

  it('leaves the user and the groups of every pod to OpenShift', () => {
    const values = { openshift: true, tls: { generate: true }, backup: { schedule: '0 * * * *' } };
    const text = JSON.stringify(renderChart(values));
    expect(text).not.toMatch(/"(runAsUser|runAsGroup|fsGroup)"/);
    expect(text).toContain('"runAsNonRoot":true');
  });

  it('admits only members to the peer port, and the backup job beside the chosen clients', () => {
    const clients = [{ podSelector: { matchLabels: { app: 'shop' } } }];
    const objects = renderChart({ networkPolicy: { enabled: true, clients }, backup: { schedule: '0 * * * *' } });
    const { labels } = find(objects, 'CronJob').spec.jobTemplate.spec.template.metadata;
    expect(find(objects, 'NetworkPolicy').spec.ingress).toEqual([
      { ports: [{ port: 2379 }, { port: 2380 }], from: [{ podSelector: find(objects, 'StatefulSet').spec.selector }] },
      { ports: [{ port: 2379 }], from: [{ podSelector: { matchLabels: labels } }, ...clients] },
      { ports: [{ port: 2381 }] },
    ]);
  });

  it('restores with every S3 setting of the backup', () => {
    const secrets = { credentialsSecret: 'keys', profileSecret: 'profile', caSecret: 'ca' };
    const s3 = { endpoint: 'https://s3.example.com', serviceAccount: 'reader', metadataService: true, ...secrets };
    const url = 's3://backups/main';
    const objects = renderChart({ backup: { enabled: true, s3: { url, ...s3 } }, restore: { backup: url, s3 } });
    const [member, backup] = ['StatefulSet', 'Deployment'].map((kind) => {
      const { serviceAccountName, containers, volumes } = find(objects, kind).spec.template.spec;
      const [{ env, envFrom, volumeMounts }] = containers;
      const named = [...env, ...volumeMounts, ...volumes].filter(({ name }) => /^AWS_|s3-/.test(name));
      return { serviceAccountName, envFrom, named: named.map(({ name, ...rest }) => rest) };
    });
    expect(member).toMatchObject(backup!);
    expect(JSON.stringify(find(objects, 'RoleBinding'))).toContain('"name":"reader"');
    expect(JSON.parse(find(objects, 'StatefulSet').metadata.annotations!['kontiki/restore']!)).toEqual(
      expect.arrayContaining([`--s3-endpoint=${s3.endpoint}`, '--s3-metadata-service=true']),
    );
    expect(() => renderChart({ restore: { s3 } })).toThrow('would begin empty');
  });

  it('has an alert for a release whose pods have never run', () => {
    const { groups } = find(renderChart({ monitoring: { rules: true, serviceMonitor: true } }), 'PrometheusRule').spec;
    expect(groups.at(-1).rules[0].expr).toMatch(/^absent.*cluster="default\/kontiki"/);
  });
});
