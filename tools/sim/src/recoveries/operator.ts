import { DEFAULT_REVISION_BUMP, dataDirPaths, forceRecordIn, setExportMark } from '@kontiki/datadir';
import { restoreOn } from '@kontiki/datadir/testing';
import { chance, pick } from '@kontiki/sim/internal';
import { pause, type Random } from '@kontiki/std';
import type { World } from '../world/world.js';
import { Clients } from './clients.js';
import { type Files, readFiles, toolHostOf, writeFiles } from './files.js';
import type { Directory, History } from './history.js';
import { type Remedy, remediesOf } from './remedies.js';
import { Rules } from './rules.js';
import { CLOCK_OFFSET_MS, Site } from './site.js';

const POLL_MS = 100;
const OPEN_MS = 15_000;

export interface Snapshot {
  readonly bytes: Uint8Array;
  readonly history: History;
  readonly revision: number;
}

/** The machines of a run, and what an operator can do with one of them. Each action keeps the model up to date. */
export class Operator {
  readonly world: World;
  readonly sites: Site[] = [];
  readonly rules: Rules;
  readonly clients: Clients;
  readonly snapshots: Snapshot[] = [];
  /** The latest copy of each machine's directory. */
  readonly copies: Map<Site, { readonly files: Files; readonly directory: Directory }> = new Map();
  /** That of the current step. */
  random: Random;
  #paths = 0;

  constructor(world: World, machines: number) {
    this.world = world;
    this.random = world.randomFor('operator');
    this.rules = new Rules(world, this.sites);
    for (let n = 1; n <= machines; n++) this.sites.push(new Site(world, `m${n}`, this.rules));
    this.clients = new Clients(world, this.sites, this.rules);
  }

  /** Those that would take a write. */
  get serving(): readonly Site[] {
    return this.sites.filter(
      ({ process, member, directory }) =>
        process?.gate?.state === 'serving' && member!.consensus.hasLeader && directory.history !== undefined,
    );
  }

  say(text: string): void {
    this.world.note('operator', text);
  }

  wait(ms: number): Promise<void> {
    return pause(this.clients.process.clock, ms);
  }

  /** @returns whether it has become true in time */
  async until(holds: () => unknown, limitMs: number): Promise<boolean> {
    for (const endMs = this.world.nowMs + limitMs; !holds(); await this.wait(POLL_MS)) {
      if (this.world.nowMs >= endMs) return false;
    }
    return true;
  }

  async stop(site: Site): Promise<void> {
    const { process } = site;
    if (process === undefined) return;
    this.rules.poll();
    const how = pick(this.random, ['stop', 'kill', 'power cut'] as const);
    if (how === 'stop' && process.gate !== undefined) {
      await Promise.race([process.stop().catch(() => {}), this.until(() => site.process !== process, OPEN_MS)]);
    }
    if (site.process === process) site.host.end(how === 'power cut' ? how : 'kill', how);
  }

  /** Starts the member, at times after a start that is cut off, and waits until it runs or has refused. */
  async start(site: Site): Promise<void> {
    if (site.process !== undefined) return;
    const isForcedOnNothing = site.hasForceFlag && !site.hasData && !site.clusterFlags.join().includes('existing');
    for (const isCutOff of chance(this.random, 300) ? [true, false] : [false]) {
      if (site.process !== undefined) site.host.end('kill');
      if (isCutOff) site.crashesAt = 1 + this.random.int(this.random.int(2) === 0 ? 120 : 400);
      this.say(`starts ${site.name} in ${site.path}${site.hasForceFlag ? ' with the flag' : ''}`);
      site.host.start();
      await this.until(() => site.process === undefined || site.member !== undefined, OPEN_MS);
    }
    if (isForcedOnNothing && site.member !== undefined) {
      this.world.fail('no lost write', `${site.name} was forced on an empty directory, and runs`);
    }
  }

  /** Gives a stopped machine an empty directory. The old one stays on its disk. */
  useNewDirectory(site: Site, directory: Partial<Directory> = {}): void {
    site.path = `/data${++this.#paths}`;
    site.directories.set(site.path, { history: undefined, revision: 0, ...directory });
  }

  /** Replaces the directory of a stopped machine under the same path. */
  async replaceDirectory(site: Site, directory: Directory, files: Files = new Map()): Promise<void> {
    if (await site.disk.exists(site.path)) await site.disk.rename(site.path, `/old${++this.#paths}`);
    await site.disk.syncDirectory('/');
    site.directories.set(site.path, directory);
    writeFiles(site.disk, site.path, files);
  }

  /** @param members  those that the restore names; none for the default flags */
  async restore(
    site: Site,
    snapshot: Snapshot,
    history: History,
    members: readonly Site[],
    isEtcdutl: boolean,
  ): Promise<void> {
    this.say(
      `restores ${site.name} for ${history.name} with [${members.map(({ name }) => name)}]${isEtcdutl ? ' by etcdutl' : ''}`,
    );
    await this.stop(site);
    await this.replaceDirectory(site, { history, revision: snapshot.revision, awaitsRevision: isEtcdutl });
    site.hasForceFlag = false;
    writeFiles(site.disk, '', new Map([['/snapshot.db', snapshot.bytes]]));
    const before = new Set(site.disk.paths());
    const now = (): number => this.clients.process.clock.now() + CLOCK_OFFSET_MS;
    await restoreOn(toolHostOf(site.disk, this.random, now), {
      ...{ file: '/snapshot.db', dataDirectory: site.path, skipHashCheck: true, ...(isEtcdutl && { bumpRevision: 0 }) },
      ...(members.length > 0 && {
        name: site.name,
        initialAdvertisePeerUrls: site.peerUrl,
        initialCluster: initialClusterOf(members),
      }),
    });
    if (!isEtcdutl) return;
    // etcdutl writes only etcd's files.
    for (const path of site.disk.paths()) {
      if (before.has(path) || /\/db$|\.snap$|\.wal$/.test(path)) continue;
      await site.disk.remove(path);
      await site.disk.syncDirectory(path.slice(0, path.lastIndexOf('/')));
    }
  }

  /** The history of a restore. */
  beginRestore({ history: parent, revision }: Snapshot, members: number, isEtcdutl: boolean): History {
    const history = this.rules.begin(members > 1 ? 'restored together' : 'restored alone', parent, revision);
    const wasRaised = this.sites.some(({ directories }) =>
      directories.values().some((each) => each.revision >= DEFAULT_REVISION_BUMP),
    );
    if (members > 1 && (isEtcdutl || wasRaised || this.rules.histories.length > 2)) {
      history.mayReuseRevisions = true;
      this.rules.except('Several members are restored one by one, by etcdutl or after an earlier recovery');
    }
    return history;
  }

  /** Makes the flag act, as often as it takes. */
  async force(site: Site): Promise<void> {
    this.say(`forces ${site.name}`);
    await this.stop(site);
    const { directory } = site;
    await this.#delete(site, forceRecordIn(dataDirPaths(site.path, undefined).snap));
    const { wasTold = false } = directory;
    Object.assign(directory, { wasTold: false, forcedAt: directory.revision });
    site.hasForceFlag = true;
    await this.start(site);
    if (directory.forcedAt === undefined) return;
    // It has refused, so the flag must not act at a later start.
    [site.hasForceFlag, directory.forcedAt] = [false, undefined];
    directory.wasTold = wasTold && site.disk.paths().includes(`${site.path}/member/snap/removed.txt`);
  }

  /** Puts other files, or none, in the place of a member's, as if nothing had happened. */
  async rollBack(site: Site, copy?: { readonly files: Files; readonly directory: Directory }): Promise<void> {
    await this.stop(site);
    const directory = { history: undefined, revision: 0, ...copy?.directory, isCopy: true };
    for (const history of new Set([site.directory.history, directory.history])) {
      if (history === undefined || history.isRolledBack) continue;
      const current = this.sites.filter(
        (other) =>
          other !== site &&
          other.directory.history === history &&
          !other.directory.isCopy &&
          other.member?.consensus.hasLeader,
      );
      const isHeldByOthers =
        current.filter((other) => other.directory.revision >= (history.last?.revision ?? 0)).length >= 2;
      history.isRolledBack = !isHeldByOthers;
      if (history.isRolledBack) this.rules.except('A member is put back to a copy that its majority depends on');
    }
    await this.replaceDirectory(site, directory, copy?.files);
  }

  copy(site: Site): { readonly files: Files; readonly directory: Directory } {
    return { files: readFiles(site.disk, site.path), directory: { ...site.directory } };
  }

  async export(site: Site): Promise<void> {
    await this.stop(site);
    if (!site.hasData) return;
    await setExportMark(site.disk, dataDirPaths(site.path, undefined).snap, '/etcd');
    site.directory.isExported = true;
  }

  /** Adds a machine with an empty directory to the cluster of a member, in place of any member at its address. */
  async add(site: Site, { member }: Site): Promise<void> {
    this.say(`adds ${site.name}`);
    await this.stop(site);
    await this.replaceDirectory(site, { history: undefined, revision: 0 });
    const { members, membership } = member!;
    const old = membership.list().find(({ peerUrls }) => peerUrls.includes(site.peerUrl));
    const changing = (async () => {
      if (old !== undefined) await members.remove(old.id);
      return members.add([site.peerUrl], false);
    })();
    await Promise.race([changing.catch(() => {}), this.wait(3000)]);
    const listed = this.sites.filter(({ peerUrl }) =>
      membership.list().some(({ peerUrls }) => peerUrls.includes(peerUrl)),
    );
    site.clusterFlags = [
      `--initial-cluster=${initialClusterOf([...new Set([...listed, site])])}`,
      '--initial-cluster-state=existing',
    ];
    site.hasForceFlag = false;
    await this.start(site);
    await this.until(() => this.serving.includes(site), 5000);
  }

  /** Rule 6: takes one of the steps that the last refusal names, and starts the member, which must not refuse in the same way. */
  async followRefusal(site: Site): Promise<void> {
    const { exit } = site;
    const remedies = exit === undefined ? [] : remediesOf(exit);
    if (remedies.length === 0) return;
    await this.#follow(site, pick(this.random, remedies));
    await this.start(site);
    if (site.exit?.message === exit!.message && !exit!.message.includes('removed from the cluster')) {
      this.world.fail('a step ends each refusal', `${site.name} refuses again: ${exit!.message}`);
    }
  }

  async #follow(site: Site, remedy: Remedy): Promise<void> {
    this.say(`follows the refusal of ${site.name}: ${remedy.kind} ${'path' in remedy ? remedy.path : ''}`);
    this.world.count(`remedy ${remedy.kind}`);
    if (remedy.kind === 'remove the flag') site.hasForceFlag = false;
    else if (remedy.kind === 'force') await this.force(site);
    else if (remedy.kind === 'empty the directory')
      await this.replaceDirectory(site, { history: undefined, revision: 0, isCopy: true });
    else if (remedy.kind !== 'delete') {
      // If there is no right directory, the flag was the mistake.
      site.hasForceFlag = false;
      site.path = [...site.directories.keys()].findLast((path) => path !== site.path) ?? site.path;
    } else if (remedy.path.endsWith('forced.json')) await this.force(site);
    else {
      await this.#delete(site, remedy.path);
      if (remedy.path.endsWith('exported.txt')) site.directory.isExported = false;
    }
  }

  async #delete({ disk }: Site, path: string): Promise<void> {
    if (!(await disk.exists(path))) return;
    await disk.remove(path);
    await disk.syncDirectory(path.slice(0, path.lastIndexOf('/')));
  }
}

export function initialClusterOf(sites: readonly Site[]): string {
  return sites.map(({ name, peerUrl }) => `${name}=${peerUrl}`).join();
}
