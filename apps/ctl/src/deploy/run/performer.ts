/*
 * Performs one step of any plan. The folder records each stage of a restore or a recovery before the first of its steps.
 */
import { existsSync } from 'node:fs';
import { rpc } from '@kontiki/proto';
import { assert } from '@kontiki/std';
import { enableAuthentication } from '../../administration/enable-authentication.js';
import { renameFile, replaceFile } from '../../files/durable-files.js';
import { failedWith } from '../../session/error-kinds.js';
import { saveSnapshotFile } from '../../snapshot/download.js';
import { dropMember } from '../folder/drop-member.js';
import { writeProgress } from '../folder/progress-files.js';
import { encryptorOf } from '../folder/wanted.js';
import { configOf } from '../plan/model.js';
import type { Progress } from '../plan/progress.js';
import type { Plan, Step } from '../plan/steps.js';
import { enableUnit } from '../remote/machine.js';
import { copyData, exchangeData, setDataAside, stageDirectory, stopUnit } from '../remote/member-data.js';
import type { RestoredData } from './restored-data.js';
import { awaitPromotion, compareMembers, tryPassword } from './result-checks.js';
import { Services, type ServicesContext } from './services.js';

const ENCRYPTED_NOTE =
  "It is encrypted like the backup. To read it, name the backup's secret key with --identity-file.";

export interface PerformerContext extends ServicesContext {
  /** As the folder has recorded it. */
  readonly progress?: Progress | undefined;
  /** Present until every machine has its copy. */
  readonly data?: RestoredData | undefined;
  readonly signal?: AbortSignal;
  /** For a command that does not continue by itself: how to perform the rest, which begins with the failed step. */
  readonly remedy?: (rest: Plan['steps']) => string;
}

export class Performer {
  readonly #context: PerformerContext;
  readonly #services: Services;
  #progress: Progress | undefined;

  /** @param id  of this deployment */
  constructor(context: PerformerContext, id: string) {
    this.#context = context;
    this.#services = new Services(context, id);
    this.#progress = context.progress;
  }

  /** @returns sentences for the operator. @throws Error */
  async perform(step: Step): Promise<readonly string[]> {
    const { site, wanted, data, signal } = this.#context;
    const { folder, cluster, host } = site;
    const shell = ('service' in step ? site.shells.get(step.service.machine) : undefined)!;
    signal?.throwIfAborted();
    this.#checkOrder(step);
    switch (step.kind) {
      case 'adopt':
        await this.#services.record(step.service, {});
        break;
      case 'install':
        await this.#services.install(step.service, step.running);
        break;
      case 'copy':
        await this.#services.copy(step.service, step.files, step);
        break;
      case 'start':
        await this.#services.start(step.services, step.awaited);
        break;
      case 'restart':
        await this.#services.restart(step.service);
        break;
      case 'reboot':
        await this.#services.reboot(step.service, step.neighbour);
        break;
      case 'enable-unit':
        await enableUnit(shell, step.service);
        break;
      case 'stop':
        await stopUnit(shell, step.service);
        break;
      case 'start-backup':
        return this.#services.startBackup(step.service, step.isFirst);
      case 'send': {
        const member = await data!.of(step.service);
        if (member.clusterId !== this.#progress!.clusterId)
          throw new Error('the members of the folder have changed since this restore began: give it up with --give-up');
        for (const [i, path] of step.paths.entries())
          await stageDirectory(shell, member.paths[i]!, { path, id: this.#progress!.id, signal: signal! });
        break;
      }
      case 'exchange':
        await exchangeData(shell, step.paths, this.#progress!.id, step.suffix);
        break;
      case 'set-aside': {
        await setDataAside(shell, step.paths, step.suffix);
        const paths = step.paths.map((path) => path + step.suffix).join(' and ');
        return [`Its data is now in ${paths}. Delete it when you no longer need it.`];
      }
      case 'copy-data':
        await copyData(shell, step.paths, step.suffix);
        break;
      case 'snapshot': {
        await using admin = await cluster.connect(step.service.name);
        const sentences = await moveAside(folder.at(step.file));
        const encryptor = wanted.backup && (await encryptorOf(wanted.backup));
        await saveSnapshotFile(admin.settings, host, folder.at(step.file), encryptor);
        return encryptor === undefined ? sentences : [...sentences, ENCRYPTED_NOTE];
      }
      case 'enable-auth': {
        const { ready } = await cluster.survey();
        await using admin = await cluster.connect([...ready][0] ?? wanted.services[0]!.name);
        return [await enableAuthentication(admin, folder, wanted.backupUser)];
      }
      case 'await-promotion':
        await awaitPromotion(site, step);
        break;
      case 'move-leader': {
        await using admin = await cluster.connect(step.from);
        await admin.call(rpc.MaintenanceDefinition.methods.moveLeader, { targetID: step.id });
        break;
      }
      case 'remove': {
        await using admin = await cluster.connect(step.through);
        await admin.call(rpc.ClusterDefinition.methods.memberRemove, { ID: step.id }).catch((error: unknown) => {
          // An earlier attempt has succeeded.
          if (!failedWith(error, 'MemberNotFound')) throw error;
        });
        break;
      }
      case 'compare':
        await compareMembers(site, step.names, step.state);
        return step.state.isAuthEnabled ? tryPassword(site, step.names[0]!) : [];
      case 'configure':
        for (const service of step.services)
          await replaceFile(folder.at(service.name, 'config.yml'), configOf(service));
        break;
      case 'stage':
        await this.#recordStage(step.progress);
        break;
      case 'way-back':
        await replaceFile(folder.at(step.file), step.script);
        break;
      case 'drop':
        return dropMember(folder, step.name, step.id);
    }
    return [];
  }

  #checkOrder({ kind }: Step): void {
    const stage = this.#progress?.stage;
    const isRestoring = stage === 'sending' || stage === 'exchanging';
    assert(
      kind !== 'stop' || (stage !== 'sending' && stage !== 'starting'),
      'a restore stops a member at the wrong stage',
    );
    assert(kind !== 'exchange' || stage === 'exchanging', 'data is exchanged after a restored member has started');
    assert(kind !== 'start' || !isRestoring, 'a member starts before all have the restored data');
    assert(kind !== 'copy-data' || stage === undefined, 'the record of a force is deleted after it may have begun');
    assert(
      stage !== 'forcing' || (kind !== 'set-aside' && kind !== 'drop'),
      'a member is dropped before the survivor serves',
    );
  }

  async #recordStage(progress: Progress): Promise<void> {
    const { folder } = this.#context.site;
    await folder.update({ restoredRevision: Math.max(progress.revision, folder.state.restoredRevision ?? 0) });
    // An interrupted run may have left a dropped member in some files.
    if (progress.stage === 'starting' && progress.dropped.length > 0) await folder.setMembers(folder.state.members);
    await writeProgress(folder, progress);
    this.#progress = progress;
  }
}

/** An earlier snapshot may be the only one from before a mistake. @returns a sentence if there is one */
async function moveAside(path: string): Promise<readonly string[]> {
  if (!existsSync(path)) return [];
  let number = 1;
  const free = (): string => path.replace(/\.db$/, `.${number}.db`);
  while (existsSync(free())) number++;
  await renameFile(path, free());
  return [`The earlier snapshot of that name is now ${free()}.`];
}
