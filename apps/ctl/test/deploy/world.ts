/** A folder, its machines and their cluster, in a form that tests can change. */
import { Authority } from '../../src/certificates/authority.js';
import { type Chain, pemOf } from '../../src/certificates/chain.js';
import { describeStep } from '../../src/deploy/plan/describe.js';
import {
  BACKUP_HOME,
  BACKUP_VARIABLES,
  type ClusterFacts,
  type DeployOptions,
  type DeployRecord,
  type Facts,
  hashOf,
  type Service,
  type Usage,
} from '../../src/deploy/plan/model.js';
import { planDeployment } from '../../src/deploy/plan/plan.js';

const createCa = async () => (await Authority.create({ renewal: '', warn() {} })).chain;
export const ca: Chain = await createCa();
export const otherCa: Chain = await createCa();

type Mutable<T> = { -readonly [Key in keyof T]: T[Key] };
/** Contents by file name. */
type Files = Record<string, string>;
type ByName<T> = Record<string, T> & Record<'m1' | 'm2' | 'm3' | 'backup', T>;

interface Machine extends Mutable<Omit<Facts, 'hashes' | 'texts' | 'record'>> {
  isReady: boolean;
  files: Files;
  record: (Mutable<Omit<DeployRecord, 'files'>> & { files: Files }) | undefined;
}

export interface World {
  readonly numbers: readonly number[];
  readonly folder: ByName<Files>;
  readonly machines: ByName<Machine>;
  cluster:
    | (Mutable<Omit<ClusterFacts, 'members'>> & { members: Mutable<ClusterFacts['members'][number]>[] })
    | undefined;
  backupMachine: string;
  readonly usage: Map<string, Usage>;
  readonly stored: Files;
  readonly renewed: Files;
  readonly unreachable: Set<string>;
  each(change: (machine: Machine, files: Files, number: number) => unknown): void;
}

const peerUrl = (i: number) => `https://10.0.0.${i}:2380`;

export function configOf(i: number, state = 'existing'): string {
  return `name: m${i}\ndata-dir: m${i}.data\ninitial-advertise-peer-urls: ${peerUrl(i)}\ninitial-cluster-state: ${state}\n`;
}

/** A healthy cluster that matches its folder, with m1 as the leader. */
export function world(size = 3): World {
  const numbers = Array.from({ length: size }, (_, i) => i + 1);
  const memberFiles = (i: number) => ({
    'config.yml': configOf(i),
    'ca.crt': pemOf(ca),
    'member.crt': 'c',
    'member.key': 'k',
  });
  const folder = Object.fromEntries([
    ...numbers.map((i) => [`m${i}`, memberFiles(i)]),
    ['backup', { 'ca.crt': pemOf(ca), 'client.crt': 'c', [BACKUP_VARIABLES]: 'v' }],
  ]) as World['folder'];
  const machineOf = (name: string, i: number): Machine => ({
    ...{ state: 'active', invocation: 'p1', isReady: name !== 'backup', missing: [], dataDirectories: [], device: '1' },
    isEnabled: true,
    files: { ...folder[name] },
    record: { deployment: 'd1', stage: 'founded', files: { ...folder[name] } },
    configFile: `${name}/config.yml`,
    data: name === 'backup' ? undefined : { clusterId: 7n, nodeId: BigInt(i + 1) },
  });
  const machines = Object.fromEntries(
    Object.keys(folder).map((name, i) => [name, machineOf(name, i)]),
  ) as World['machines'];
  const members = numbers.map((i) => ({ id: BigInt(i), peerUrls: [peerUrl(i)], hasStarted: true, isLearner: false }));
  return {
    ...{ numbers, folder, machines, backupMachine: '10.0.0.9', stored: {}, renewed: {}, unreachable: new Set() },
    usage: new Map(),
    cluster: { id: 7n, leader: 1n, members, isAuthEnabled: true, users: ['backup', 'root'] },
    each(change) {
      for (const i of numbers) change(machines[`m${i}`]!, folder[`m${i}`]!, i);
    },
  };
}

const directoryOf = (name: string) => (name === 'backup' ? BACKUP_HOME : `/var/lib/kontiki/${name}`);

function byPath<T>(name: string, files: Files, convert: (text: string) => T): Map<string, T> {
  const pathOf = (file: string) => (file.startsWith('/') ? file : `${directoryOf(name)}/${file}`);
  return new Map(Object.entries(files).map(([file, text]) => [pathOf(file), convert(text)]));
}

/** The inputs of a plan. */
export function inputsOf(w: World) {
  const services = Object.entries(w.folder).map(
    ([name, files]): Service => ({
      ...{ name, directory: directoryOf(name), source: `cluster/${name}`, dataDirectory: '/data' },
      walDirectory: '/data/member/wal',
      role: name === 'backup' ? 'backup' : 'member',
      machine: name === 'backup' ? w.backupMachine : `10.0.0.${name.slice(1)}`,
      files: byPath(name, files, (text) => Buffer.from(text)),
      storedConfig: w.stored[name] ?? files['config.yml'] ?? '',
      renewedHash: w.renewed[name],
    }),
  );
  const reached = Object.entries(w.machines).filter(([name]) => !w.unreachable.has(name));
  const facts = reached.map(([name, { files, record, ...rest }]): [string, Facts] => [
    name,
    {
      ...rest,
      hashes: byPath(name, files, hashOf),
      texts: byPath(name, files, String),
      record: record && { ...record, files: Object.fromEntries(byPath(name, record.files, (text) => [hashOf(text)])) },
    },
  ]);
  const members = w.numbers.map((i) => ({ name: `m${i}`, peerUrl: peerUrl(i), clientUrl: `https://10.0.0.${i}:2379` }));
  const ready = new Set(reached.filter(([, { isReady }]) => isReady).map(([name]) => name));
  return {
    wanted: {
      path: 'cluster',
      members,
      services,
      backupUser: 'backup',
      authorities: ca,
      deployments: ['d1'],
      command: String,
    },
    found: { facts: new Map(facts), ready, cluster: w.cluster, usage: w.usage },
  };
}

export function plan(w: World, options: Partial<DeployOptions> = {}) {
  const { wanted, found } = inputsOf(w);
  const defaults = { start: [], allowsDowntime: false, allowsDowngrade: false, overwrites: false };
  const result = planDeployment(wanted, found, { ...defaults, ...options });
  const lines = result.steps.map((step) => describeStep(step).replace(/ on [\d.]+/, ''));
  return { ...result, lines, refusal: result.refusals.join('\n') };
}
