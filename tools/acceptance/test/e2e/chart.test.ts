/** The Helm chart: what it renders is valid for Kubernetes, and its members form a cluster. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { Authority, repositoryRoot } from '@kontiki-tools/harness';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type LocalMember, startMembers } from '../../src/local-members.js';
import { hasHelm, helmTemplate, helmTemplateOf, type KubernetesObject, renderChart } from '../../src/manifests.js';

const bin = join(repositoryRoot, 'bin');

/** Every value that changes what is rendered. */
const EVERYTHING = {
  members: 3,
  image: { repository: 'images.test/kontiki', tag: '1', pullSecrets: [{ name: 'registry' }] },
  flags: { 'quota-backend-bytes': 8589934592, 'auto-compaction-retention': '1h', 'max-txn-ops': 256 },
  emergencyCompactionRetention: 10_000,
  env: [{ name: 'NODE_OPTIONS', value: '--max-old-space-size=1024' }],
  persistence: { size: '20Gi', storageClass: 'fast' },
  tls: { client: { secret: 'client-tls', verifyClients: true }, peer: { secret: 'peer-tls' } },
  auth: { rootPasswordSecret: 'root' },
  service: { type: 'LoadBalancer', annotations: { a: 'b' } },
  podAnnotations: { a: 'b' },
  podLabels: { a: 'b' },
  nodeSelector: { disk: 'ssd' },
  tolerations: [{ key: 'storage', operator: 'Exists' }],
  affinity: { nodeAffinity: {} },
  topologySpreadConstraints: [
    { maxSkew: 1, topologyKey: 'topology.kubernetes.io/zone', whenUnsatisfiable: 'DoNotSchedule' },
  ],
  extraVolumes: [{ name: 'jwt', secret: { secretName: 'jwt' } }],
  extraVolumeMounts: [{ name: 'jwt', mountPath: '/etc/jwt' }],
  backup: { schedule: '*/10 * * * *', storageClass: 'slow' },
  priorityClassName: 'system-cluster-critical',
  monitoring: { serviceMonitor: true, rules: true, dashboard: true, labels: { release: 'prometheus' } },
};

const find = (objects: readonly KubernetesObject[], kind: string): KubernetesObject =>
  objects.find((object) => object.kind === kind)!;

describe.skipIf(!hasHelm)('the chart', () => {
  it.each([1, 3, 5])('renders valid objects for %d members', (members) => {
    const objects = renderChart({ members });
    expect(objects.map(({ kind }) => kind).sort()).toEqual([
      'ConfigMap',
      ...(members === 1 ? [] : ['PodDisruptionBudget']),
      ...['Role', 'RoleBinding', 'Service', 'Service', 'ServiceAccount', 'StatefulSet'],
    ]);
    expect(find(objects, 'StatefulSet').spec.replicas).toBe(members);
  });

  it('enables emergency compaction only on request', () => {
    expect(JSON.stringify(renderChart({}))).not.toContain('--emergency-compaction-retention');
    const enabled = renderChart({ emergencyCompactionRetention: 2_000_000 });
    expect(JSON.stringify(enabled)).toContain('"--emergency-compaction-retention=2000000"');
  });

  it('restarts no pod for another number of members', () => {
    const [one, five] = [1, 5].map((members) => find(renderChart({ members }), 'StatefulSet'));
    expect(five!.spec.template).toEqual(one!.spec.template);
    expect(five!.metadata.annotations).toEqual({ 'kontiki/members': '5' });
  });

  it.each([
    [{ backup: 's3://backups/main', flags: { at: 1234567890 } }, '--at=1234567890'],
    [
      { snapshot: '/restore/a.db', claim: 'old', identitySecret: 'key', flags: { 'bump-revision': 0 } },
      '--bump-revision=0',
    ],
  ])('has kontikictl restore the first data from %j', (restore, flag) => {
    const args = JSON.parse(find(renderChart({ restore }), 'StatefulSet').metadata.annotations!['kontiki/restore']!);
    expect(args).toContain(flag);
    const help = spawnSync(join(bin, 'kontikictl'), [...args, '--help'], { encoding: 'utf8' });
    expect(help.status, help.stderr).toBe(0);
  });

  it('names an account in both fields, so that manifests without one remove it', () => {
    const objects = renderChart({ backup: { enabled: true, s3: { url: 's3://a/b', serviceAccount: 'backup' } } });
    for (const [kind, name] of Object.entries({ StatefulSet: 'kontiki-member', Deployment: 'backup' })) {
      expect(find(objects, kind).spec.template.spec).toMatchObject({ serviceAccountName: name, serviceAccount: name });
    }
  });

  it('keeps the name of a release or a namespace a string', () => {
    const values = JSON.stringify({ fullnameOverride: 'store', backup: { enabled: true }, tls: { generate: true } });
    const text = JSON.stringify(helmTemplateOf('123', values, '--namespace=456'));
    expect(text).toContain('"app.kubernetes.io/instance":"123"');
    expect(text).not.toMatch(/":(123|456)\b/);
  });

  it('refuses a restore with two sources, or none', () => {
    expect(() => renderChart({ restore: { backup: '/restore', snapshot: '/restore/a.db' } })).toThrow('two sources');
    expect(() => renderChart({ restore: { claim: 'old' } })).toThrow('would begin empty');
  });

  it('renders valid objects for every value', () => {
    const objects = renderChart(EVERYTHING);
    expect(objects.map(({ kind }) => kind)).toEqual(
      expect.arrayContaining([
        'ServiceMonitor',
        'PrometheusRule',
        'ConfigMap',
        'Job',
        'CronJob',
        'PersistentVolumeClaim',
      ]),
    );
    // Nodes that only accept pods with a toleration are the only ones of some clusters.
    for (const { template } of [find(objects, 'Job').spec, find(objects, 'CronJob').spec.jobTemplate.spec]) {
      expect(template.spec).toMatchObject({
        tolerations: EVERYTHING.tolerations,
        nodeSelector: EVERYTHING.nodeSelector,
      });
    }
    expect(find(objects, 'PrometheusRule').spec.groups).toHaveLength(3);
  });

  it.each([{ enabled: true }, { schedule: '0 * * * *' }])(
    'has one container back up each member and prune, to a volume or to object storage, with %j',
    (mode) => {
      const secrets = { credentialsSecret: 'keys', profileSecret: 'profile', caSecret: 'ca' };
      const s3 = { url: 's3://backups/main', endpoint: 'https://s3.example.com', ...secrets };
      const more = {
        flags: { 'keep-weekly': 8 },
        env: [{ name: 'NO_PROXY', value: 'svc' }],
        resources: { limits: { memory: '1Gi' } },
      };
      for (const backup of [{}, { s3, recipients: ['age1abc'], ...more }]) {
        const objects = renderChart({ ...EVERYTHING, backup: { ...mode, ...backup } });
        const { template } = find(objects, 'Deployment')?.spec ?? find(objects, 'CronJob').spec.jobTemplate.spec;
        const { initContainers = [], containers } = template.spec;
        expect([...initContainers, ...containers]).toHaveLength(1);
        const [{ args, env }] = containers;
        const members = [0, 1, 2].map((i) => `https://kontiki-${i}.kontiki-headless.default.svc.cluster.local:2379`);
        expect(env).toContainEqual({ name: 'ETCDCTL_ENDPOINTS', value: members.join() });
        const place = 's3' in backup ? [`--to=${s3.url}`, '--recipient=age1abc', '--keep-weekly=8'] : ['--to=/backup'];
        expect(args).toEqual(expect.arrayContaining([...place, '--keep=7d']));
        expect(args.includes('--once')).toBe('schedule' in mode);
        const help = spawnSync(join(bin, 'kontikictl'), [...args.slice(1), '--help'], { encoding: 'utf8' });
        expect(help.status, help.stderr).toBe(0);
        expect(find(objects, 'PersistentVolumeClaim') === undefined).toBe('s3' in backup);
      }
    },
  );

  it('runs one backup service at a time, which is monitored and is not taken for a member', () => {
    const objects = renderChart({ ...EVERYTHING, backup: { enabled: true } });
    const specOf = (kind: string, name: string): KubernetesObject['spec'] =>
      objects.find((object) => object.kind === kind && object.metadata.name === name)!.spec;
    const { template, ...deployment } = specOf('Deployment', 'kontiki-backup');
    expect(deployment).toMatchObject({ replicas: 1, strategy: { type: 'Recreate' } });
    expect(template.metadata.labels).not.toMatchObject(specOf('Service', 'kontiki').selector);
    expect(template.metadata.labels).toMatchObject(specOf('Service', 'kontiki-backup').selector);
    expect(specOf('ServiceMonitor', 'kontiki-backup').endpoints).toMatchObject([{ port: 'metrics' }]);
    expect(specOf('PrometheusRule', 'kontiki-backup').groups).toMatchObject([{ name: 'kontiki-backup' }]);
    expect(() => renderChart({ backup: { enabled: true, schedule: '0 * * * *' } })).toThrow('in place of the job');
  });

  it('renders the values of an earlier chart, as `helm upgrade --reuse-values` gives them', () => {
    const unknown = {
      enabled: null,
      flags: null,
      env: null,
      resources: null,
      s3: { profileSecret: null, caSecret: null },
    };
    expect(
      find(renderChart({ restore: null, backup: { schedule: '0 * * * *', ...unknown } }), 'CronJob'),
    ).toBeDefined();
  });

  it('mounts the volume for backups at once, since `helm install --wait` waits until it is bound', () => {
    const jobOf = (values: object): KubernetesObject =>
      find(renderChart({ backup: { schedule: '0 0 * * *' }, ...values }), 'Job');
    const { metadata, spec } = jobOf({});
    expect(spec.template.spec.volumes).toMatchObject([{ persistentVolumeClaim: { claimName: 'kontiki-backup' } }]);
    expect(spec.template.spec.containers[0].volumeMounts).toHaveLength(1);
    // Hooks run after the wait.
    expect(metadata.annotations?.['helm.sh/hook']).toBeUndefined();
    // The pod of a job cannot be changed, so an upgrade needs another job.
    expect(jobOf({ image: { tag: '2' } }).metadata.name).not.toBe(metadata.name);
  });

  it('never replaces the pods of a cluster without persistence, which could not join again', () => {
    const strategyOf = (values: object): unknown => find(renderChart(values), 'StatefulSet').spec.updateStrategy?.type;
    expect(strategyOf({ persistence: { enabled: false } })).toBe('OnDelete');
    expect(strategyOf({})).toBe('RollingUpdate');
  });

  it('refuses to upgrade such a cluster, with the reason', () => {
    expect(() => helmTemplate('persistence: { enabled: false }', '--is-upgrade')).toThrow('would lose its data');
    for (const values of ['members: 3', '{ members: 1, persistence: { enabled: false } }']) {
      expect(helmTemplate(values, '--is-upgrade')).not.toEqual([]);
    }
  });

  it('refuses restore.credentialsSecret instead of ignoring it, but not its empty default of 0.6.0', () => {
    const render = (restore: object) => JSON.stringify(renderChart({ restore: { backup: 's3://b/main', ...restore } }));
    expect(() => render({ credentialsSecret: 'keys' })).toThrow('restore.s3.credentialsSecret');
    expect(render({ credentialsSecret: '', s3: { credentialsSecret: 'keys' } })).toContain('"keys"');
    expect(render({ credentialsSecret: '' })).toBe(render({}));
  });

  it('refuses to verify clients without TLS, which would let everybody in', () => {
    expect(() => renderChart({ tls: { client: { verifyClients: true } } })).toThrow('needs tls.client.secret');
  });

  it.each([
    { auth: { rootPasswordSecret: 'root' } },
    { auth: { rootPasswordSecret: 'root' }, members: 1, networkPolicy: { enabled: true } },
    { flags: { 'initial-root-password-file': '/etc/root/password' } },
    { tls: { client: { secret: 'client-tls', verifyClients: true } } },
  ])('refuses a plain peer port beside %j, until the values decide', (values) => {
    for (const flags of [[], ['--is-upgrade']]) {
      const render = (...more: readonly string[]) => helmTemplate(JSON.stringify(values), ...flags, ...more);
      expect(render).toThrow(/tls\.generate=peer.*tls\.peer\.secret.*tls\.peer\.allowPlaintext=true/);
      expect(() => render('--set=tls.generate=client')).toThrow('tls.peer.allowPlaintext');
      for (const remedy of ['tls.generate=peer', 'tls.peer.secret=peer-tls'])
        expect(JSON.stringify(render(`--set=${remedy}`))).toContain('--peer-client-cert-auth');
      expect(JSON.stringify(render('--set=tls.peer.allowPlaintext=true'))).toContain('--listen-peer-urls=http://');
    }
  });

  it('has kontikictl in a pod ask its own member, which works without a majority', () => {
    const [{ env }] = find(renderChart(), 'StatefulSet').spec.template.spec.containers;
    expect(env).toContainEqual({
      name: 'ETCDCTL_ENDPOINTS',
      value: 'http://$(POD_NAME).kontiki-headless.default.svc.cluster.local:2379',
    });
  });

  it('renders the example of the guide', () => {
    const guide = readFileSync(join(repositoryRoot, 'docs', 'guides', 'helm.md'), 'utf8');
    const [, values] = /cat > values.yml << EOF\n(.*?)EOF/s.exec(guide)!;
    expect(find(renderChart(values), 'StatefulSet').spec.template.spec.containers[0].args).toContain(
      '--quota-backend-bytes=6442450944',
    );
  });

  it('rejects values that it does not know', () => {
    expect(() => renderChart({ member: 5 })).toThrow('member');
    expect(() => renderChart({ members: 0 })).toThrow('members');
  });
});

describe.skipIf(!hasHelm)('the members of a chart with TLS and users', () => {
  let folder: string;
  let members: readonly LocalMember[] = [];
  let objects: readonly KubernetesObject[];
  const password = 'a secret of several words\n';
  /** Names files of the secrets where the containers have them. */
  const localize = (text: string): string => text.replaceAll('/etc/kontiki/', `${folder}/`);

  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'kontiki-chart-'));
    const authority = await Authority.create('chart');
    for (const side of ['client', 'peer']) {
      const { cert, key } = await authority.issue({ addresses: ['127.0.0.1'] });
      mkdirSync(join(folder, side));
      const files = { 'tls.crt': cert, 'tls.key': key, 'ca.crt': authority.certificate };
      for (const [name, content] of Object.entries(files)) writeFileSync(join(folder, side, name), content);
    }
    mkdirSync(join(folder, 'root-password'));
    writeFileSync(join(folder, 'root-password', 'password'), password);
    objects = renderChart(EVERYTHING);
    const { spec } = find(objects, 'StatefulSet');
    const [{ args, env }] = spec.template.spec.containers;
    const pods = Array.from({ length: spec.replicas }, (_, i) => `kontiki-${i}`);
    // There is no API server here.
    const peers = pods.map((pod) => `${pod}=https://${pod}.${spec.serviceName}.default.svc.cluster.local:2380`);
    const flags: string[] = args
      .slice(1)
      .map((arg: string) => arg.replace(/^--statefulset=.*/, `--initial-cluster=${peers}`));
    members = await startMembers(
      join(bin, 'kontikid'),
      pods.map((pod) => ({
        host: `${pod}.${spec.serviceName}.default.svc.cluster.local`,
        flags: flags.map((arg) => arg.replaceAll('$(POD_NAME)', pod).replace('/var/lib/etcd/', '')),
        env: variables(env),
      })),
      localize,
    );
  });
  afterAll(async () => {
    await Promise.all(members.map(({ server }) => server.dispose()));
    rmSync(folder, { recursive: true, force: true });
  });

  it('form a cluster with authentication, in which the backup logs in with the same secret', () => {
    const [backup] = find(objects, 'CronJob').spec.jobTemplate.spec.template.spec.containers;
    const env = { ...variables(backup.env), ETCDCTL_ENDPOINTS: `https://${members[0]!.server.endpoint}` };
    const run = (args: readonly string[], more: Readonly<Record<string, string>> = {}): string => {
      const [program, ...rest] = args;
      const { status, stdout, stderr } = spawnSync(program!, rest, {
        env: { ...process.env, ...env, ...more, PATH: `${bin}${delimiter}${process.env['PATH']}` },
        encoding: 'utf8',
      });
      expect({ status, stderr, stdout }).toEqual({ status: 0, stderr: '', stdout: expect.any(String) });
      return stdout;
    };
    const root = { ETCDCTL_PASSWORD: password, ETCDCTL_COMMAND_TIMEOUT: '20s' };
    expect(run(['kontikictl', 'auth', 'status'], root)).toContain('Status: true');
    expect(run(['kontikictl', 'member', 'list'], root).match(/kontiki-\d/g)).toEqual(
      expect.arrayContaining(['kontiki-0', 'kontiki-1', 'kontiki-2']),
    );
  });

  /** The variables of a container that have a plain value. */
  function variables(
    env: readonly { readonly name: string; readonly value?: string }[],
  ): Readonly<Record<string, string>> {
    return Object.fromEntries(
      env.filter(({ value }) => value !== undefined).map(({ name, value }) => [name, localize(value!)]),
    );
  }
});
