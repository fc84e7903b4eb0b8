/*
 * Installs, configures and starts services. A machine records what is about to change before it changes.
 */

import { assert } from '@kontiki/std';
import { DEPLOY_FILE } from '../../cluster-folder/names.js';
import { portOf } from '../../formats/member-address.js';
import type { FolderContents } from '../folder/wanted.js';
import { mayBootstrap } from '../plan/member-config.js';
import {
  BACKUP_VARIABLES,
  configPathOf,
  type DeployOptions,
  type DeployRecord,
  type Facts,
  hashOf,
  type Pending,
  type Service,
} from '../plan/model.js';
import { keepsQuorum } from '../plan/quorum.js';
import { closedUrls, unitState } from '../remote/inspect.js';
import {
  copyFiles,
  createBackupDirectory,
  installPackage,
  lastLogLines,
  restartUnit,
  writeRecord,
} from '../remote/machine.js';
import { stopUnit } from '../remote/member-data.js';
import type { RemoteShell } from '../remote/remote-shell.js';
import { hasRecorded, tryBackupKey, verifyBackup } from './backup-checks.js';
import { rebootMachine } from './reboot.js';
import type { Site } from './site.js';
import { Waiting } from './waiting.js';

const POLL_MS = 500;
/** A record passes through them in this order. */
const STAGES: readonly DeployRecord['stage'][] = ['copied', 'founding', 'founded'];
const AWAITED = { member: 'to be ready', backup: 'to record a restore point' } as const;
/** What a member tells systemd while it has no leader. systemd ends it after 90 s of that. */
const NO_QUORUM = 'waiting for a quorum';

export interface ServicesContext {
  readonly site: Site;
  readonly options: Pick<DeployOptions, 'filesOnly' | 'allowsDowntime'>;
  readonly wanted: FolderContents;
  readonly facts: ReadonlyMap<string, Facts>;
}

export class Services {
  readonly #context: ServicesContext;
  readonly #site: Site;
  readonly #id: string;
  /** Those that this run has written. */
  readonly #records: Map<string, DeployRecord> = new Map();
  /** The types of the alarms that were active before the first restart. */
  #oldAlarms: readonly string[] | undefined;

  /** @param id  of this deployment */
  constructor(context: ServicesContext, id: string) {
    this.#context = context;
    this.#site = context.site;
    this.#id = id;
  }

  /** @param running  the services of that machine, which need a restart afterwards */
  install(service: Service, running: readonly Service[]): Promise<void> {
    const { debian, host } = this.#site;
    const report = (sentence: string): void => host.stdout.write(`${sentence}\n`);
    return this.#whilePending(running, {}, () => installPackage(this.#shell(service), debian!, report));
  }

  #shell({ machine }: Service): RemoteShell {
    return this.#site.shells.get(machine)!;
  }

  #recordOf({ name }: Service): DeployRecord {
    const { record, hashes } = this.#context.facts.get(name)!;
    const files = Object.fromEntries([...hashes].map(([path, hash]) => [path, [hash]]));
    return this.#records.get(name) ?? { deployment: '', stage: 'copied', ...record, files };
  }

  async record(service: Service, change: Partial<DeployRecord>): Promise<void> {
    const before = this.#recordOf(service);
    const record = { ...before, ...change, deployment: this.#id };
    const { previousConfig } = record.pending ?? {};
    assert(STAGES.indexOf(record.stage) >= STAGES.indexOf(before.stage), 'a machine forgets that its cluster may run');
    assert(
      Object.keys(before.files).every((path) => record.files[path]?.length),
      'a machine forgets a deployed file',
    );
    assert(
      previousConfig === undefined || !mayBootstrap(previousConfig),
      'the previous settings could create a cluster',
    );
    await writeRecord(this.#shell(service), service, record);
    this.#records.set(service.name, record);
  }

  /** Makes a change that takes effect with the next start of these services. */
  async #whilePending(services: readonly Service[], pending: Pending, change: () => Promise<void>): Promise<void> {
    for (const service of services) {
      const { invocation: _, ...earlier } = this.#recordOf(service).pending ?? {};
      await this.record(service, { pending: { ...earlier, ...pending } });
    }
    await change();
    if (this.#context.options.filesOnly === undefined) return;
    // The operator restarts them, and a later run need not.
    for (const service of services) {
      const { invocation } = await unitState(this.#shell(service), service);
      await this.record(service, {
        pending: {
          ...this.#recordOf(service).pending,
          previousConfig: undefined,
          previousBackup: undefined,
          invocation,
        },
      });
    }
  }

  async copy(
    service: Service,
    files: Service['files'],
    { stage, pending }: Pick<DeployRecord, 'stage' | 'pending'>,
  ): Promise<void> {
    const before = this.#recordOf(service).files;
    const hashes = [...files].map(([path, content]) => [path, hashOf(content)] as const);
    const either = hashes.map(([path, hash]) => [path, [...(before[path] ?? []), hash]]);
    await this.#whilePending(pending === undefined ? [] : [service], pending ?? {}, async () => {
      await this.record(service, { stage, files: { ...before, ...Object.fromEntries(either) } });
      await copyFiles(this.#shell(service), service, files);
      await this.record(service, {
        files: { ...before, ...Object.fromEntries(hashes.map(([path, hash]) => [path, [hash]])) },
      });
    });
  }

  /** Starts or restarts services, and waits until they and `awaited` are ready. */
  async start(
    services: readonly Service[],
    awaited: readonly Service[] = [],
    isReady = ({ name }: Service): Promise<boolean> => this.#site.cluster.isReady(name),
  ): Promise<void> {
    const { host, waitMs } = this.#site;
    const old = new Map<Service, string>();
    for (const service of services) {
      old.set(service, (await unitState(this.#shell(service), service)).invocation);
      await restartUnit(this.#shell(service), service);
    }
    const waiting = new Set([...services, ...awaited]);
    const statuses = new Map<Service, string>();
    const wait = new Waiting(host, waitMs);
    while (waiting.size > 0) {
      const subjects = [...waiting].map((each) => {
        const detail = statuses.get(each) ?? this.#site.cluster.problems.get(each.name);
        return `${each.name} ${AWAITED[each.role]}${detail === undefined ? '' : `: ${detail}`}`;
      });
      wait.report(subjects.join('; '));
      await host.sleep(POLL_MS);
      for (const service of waiting) {
        const { state, invocation, status } = await unitState(this.#shell(service), service);
        const isNew = invocation !== '' && invocation !== old.get(service);
        if (isNew && state === 'starting' && status && status !== 'stopping') statuses.set(service, status);
        if (state === 'active') statuses.delete(service);
        if (isNew && service.role === 'member' && waiting.size === 1) await this.#checkNoRival(service);
        if (isNew && (state === 'crashed' || state === 'stopped')) {
          const advice = statuses.get(service) === NO_QUORUM && (await this.#peerAdvice(service));
          throw await this.#failure(service, advice ? `has ended while ${NO_QUORUM}. ${advice}` : 'has exited');
        }
        if (isNew && state === 'active' && (await isReady(service))) {
          waiting.delete(service);
          if (service.role === 'member') await this.#settle(service);
        } else if (wait.isOver) {
          const problem =
            service.role === 'member'
              ? `is not ready in time. ${await this.#peerAdvice(service)}`
              : 'has recorded nothing in time. Check that it reaches the members and its destination';
          throw await this.#failure(service, `${problem}, or raise --wait`);
        }
      }
    }
  }

  /** A member that is left running would serve a second cluster as soon as the network cuts it off from the first. */
  async #checkNoRival(service: Service): Promise<void> {
    const { name } = service;
    if (!(await this.#site.cluster.usage([name])).get(name)?.hasRival) return;
    await stopUnit(this.#shell(service), service);
    throw new Error(
      `members of another cluster still run and list ${name}, so the folder is older than that cluster. ${name} has been stopped again. ` +
        `To keep that cluster, give this restore up, and replace ${name} from the latest copy of the folder. Otherwise stop its members for good`,
    );
  }

  /** Tries the other members' peer ports from the machine of a member that finds no quorum. */
  async #peerAdvice(service: Service): Promise<string> {
    const { members } = this.#context.wanted;
    const others = members.filter(({ name }) => name !== service.name).map(({ peerUrl }) => peerUrl);
    const closed = await closedUrls(this.#shell(service), others);
    const cause = closed.length === 0 ? '' : `It cannot connect to ${closed.join(', ')}. `;
    const ports = [...new Set(members.map(({ peerUrl }) => portOf(peerUrl)))].join(', ');
    return `${cause}Check that the members run, and that no firewall between them blocks the peer port ${ports}`;
  }

  async #settle(service: Service): Promise<void> {
    if (this.#recordOf(service).pending !== undefined) await this.record(service, { pending: undefined });
  }

  async restart(service: Service): Promise<void> {
    if (service.role === 'backup') return this.start([service], [], await this.#recordsFromNow(service));
    await this.#awaitQuorumWithout(service);
    await this.#awaitRestarted(service, [service]);
  }

  /** @param neighbour  the backup, if it runs on that member's machine */
  async reboot(service: Service, neighbour?: Service): Promise<void> {
    if (service.role === 'member') await this.#awaitQuorumWithout(service);
    await rebootMachine(this.#site, service);
    if (service.role === 'member') await this.#awaitRestarted(service, []);
    const backup = service.role === 'backup' ? service : neighbour;
    if (backup !== undefined) await this.start([], [backup], await this.#recordsFromNow(backup));
  }

  /** @returns whether the backup has recorded a restore point since this call */
  async #recordsFromNow(service: Service): Promise<() => Promise<boolean>> {
    const nowSeconds = Number(await this.#shell(service).run('date +%s'));
    return () => hasRecorded(this.#shell(service), this.#context.wanted.backup!, nowSeconds);
  }

  async #awaitQuorumWithout(service: Service): Promise<void> {
    const { wanted, options } = this.#context;
    const { cluster, host, waitMs } = this.#site;
    // The plan may be minutes old. A new leader may also have been elected a moment ago.
    const wait = new Waiting(host, waitMs);
    while (!options.allowsDowntime) {
      const found = await cluster.survey();
      if (found.cluster !== undefined && keepsQuorum(wanted, found.cluster, found.ready, service)) break;
      if (wait.isOver) {
        throw new Error('the other members no longer have a quorum, so it was not restarted. Run `kontikictl doctor`');
      }
      wait.report(`the members other than ${service.name} to have a quorum`);
      await host.sleep(POLL_MS);
    }
    await this.#checkAlarms();
  }

  /** @param toRestart  the member, unless a reboot has restarted it */
  async #awaitRestarted(service: Service, toRestart: readonly Service[]): Promise<void> {
    const isReady = async (): Promise<boolean> => {
      if (!(await this.#site.cluster.isReady(service.name))) return false;
      await this.#checkAlarms();
      return true;
    };
    await this.start(toRestart, [service], isReady).catch(async (cause: Error) => {
      throw new Error(`${cause.message}\n${await this.#putBack(service)}`, { cause });
    });
  }

  /** @throws Error if an alarm is active that was not before the first restart. An older one may be what is being cured */
  async #checkAlarms(): Promise<void> {
    const usage = [...(await this.#site.cluster.usage()).values()];
    if (usage.length === 0) return;
    const alarms = usage.flatMap((each) => each.alarms);
    this.#oldAlarms ??= alarms;
    const raised = alarms.find((each) => !this.#oldAlarms!.includes(each));
    if (raised !== undefined) throw new Error(`the alarm ${raised} has been raised. Run \`kontikictl doctor\``);
  }

  /** After a failed restart. @returns a sentence for the operator */
  async #putBack(service: Service): Promise<string> {
    const { stage, pending } = this.#recordOf(service);
    const wasInstalled = (this.#context.facts.get(service.name)!.package?.change ?? 'none') !== 'none';
    const rollback = 'To return to an earlier release, deploy its package with --allow-downgrade.';
    const advice = `The remaining members were not changed.${wasInstalled ? ` ${rollback}` : ''}`;
    if (pending?.previousConfig === undefined) return advice;
    try {
      await this.copy(service, new Map([[configPathOf(service), Buffer.from(pending.previousConfig)]]), { stage });
      await this.start([service]);
      return `${service.name} runs with its previous settings again. Correct the folder, and deploy again. ${advice}`;
    } catch (error) {
      return `Its previous settings have not helped: ${(error as Error).message.split('\n')[0]}\n${advice}`;
    }
  }

  async startBackup(service: Service, isFirst: boolean): Promise<readonly string[]> {
    const [{ wanted }, { folder, host }] = [this.#context, this.#site];
    const [shell, backup] = [this.#shell(service), wanted.backup!];
    // Later, a missing directory means that a disk is not mounted, unless the operator has chosen a new one.
    const isNew = isFirst || this.#recordOf(service).destination !== backup.to;
    if (isNew && service.dataDirectory !== undefined) await createBackupDirectory(shell, service.dataDirectory);
    const { previousBackup } = this.#recordOf(service).pending ?? {};
    await this.record(service, { destination: backup.to, pending: { isFirstStart: isFirst, previousBackup } });
    await this.start([service], [], await this.#recordsFromNow(service)).catch(async (cause: Error) => {
      throw new Error([cause.message, ...(await this.#putBackBackup(service))].join('\n'), { cause });
    });
    host.stdout.write(`Reading all files of ${backup.to}\n`);
    const sentences = [
      await verifyBackup(shell, backup.command),
      ...(isFirst ? await tryBackupKey(shell, folder, backup) : []),
    ];
    await this.#settle(service);
    return sentences;
  }

  /** After a failed start. Certificates are never put back. @returns sentences for the operator */
  async #putBackBackup(service: Service): Promise<readonly string[]> {
    const { stage, pending } = this.#recordOf(service);
    if (pending?.previousBackup === undefined) return [];
    const { variables, destination } = pending.previousBackup;
    if (variables === service.files.get(BACKUP_VARIABLES)?.toString()) return [];
    try {
      await this.copy(service, new Map([[BACKUP_VARIABLES, Buffer.from(variables)]]), { stage });
      await this.record(service, { destination });
      await this.start([service], [], async () => true);
      return [`The backup was started with its previous settings again. Correct ${DEPLOY_FILE}, and deploy again.`];
    } catch (error) {
      return [`Its previous settings have not helped: ${(error as Error).message.split('\n')[0]}`];
    }
  }

  async #failure(service: Service, problem: string): Promise<Error> {
    const log = await lastLogLines(this.#shell(service), service).catch((error: Error) => error.message);
    return new Error(
      `${service.name} on ${service.machine} ${problem}\nIts last log lines:\n${log.replace(/^/gm, '  ')}`,
    );
  }
}
