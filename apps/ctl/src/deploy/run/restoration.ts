/*
 * Performs the steps of a restore. The folder records each stage before the first of its steps.
 */
import { assert } from '@kontiki/std';
import { dropMember } from '../folder/drop-member.js';
import { writeRestoreRecord } from '../folder/restore-record.js';
import { BEFORE_RESTORE } from '../plan/data-directories.js';
import { describeRestoreStep } from '../plan/describe-restore.js';
import type { RestoreRecord, RestoreStep } from '../plan/restore-model.js';
import { exchangeData, keepPaused, setDataAside, stageDirectory, stopUnit } from '../remote/member-data.js';
import type { RemoteShell } from '../remote/remote-shell.js';
import { Deployment, type DeploymentContext } from './deployment.js';
import type { Performer } from './perform.js';
import { compareMembers, tryPassword } from './restore-checks.js';
import type { RestoredData } from './restored-data.js';

export interface RestorationContext extends DeploymentContext {
  /** Absent once every machine has its copy. */
  readonly data: RestoredData | undefined;
  readonly backupShell: RemoteShell | undefined;
  readonly signal: AbortSignal;
}

export class Restoration implements Performer<RestoreStep> {
  readonly #context: RestorationContext;
  readonly #deployment: Deployment;
  #record: RestoreRecord;

  constructor(context: RestorationContext, record: RestoreRecord) {
    this.#context = context;
    this.#deployment = new Deployment(context);
    this.#record = record;
  }

  get stage(): RestoreRecord['stage'] {
    return this.#record.stage;
  }

  describe(step: RestoreStep): string {
    return describeRestoreStep(step);
  }

  async perform(step: RestoreStep): Promise<readonly string[]> {
    const { folder, shells, data, backupShell, signal, invocation, cluster } = this.#context;
    const { id, stage, clusterId, revision, isAuthEnabled } = this.#record;
    const shell = ('service' in step ? shells.get(step.service.machine) : undefined)!;
    signal.throwIfAborted();
    switch (step.kind) {
      case 'send': {
        const member = await data!.of(step.service);
        if (member.clusterId !== clusterId) {
          throw new Error('the members of the folder have changed since this restore began: give it up with --give-up');
        }
        for (const [i, path] of step.paths.entries())
          await stageDirectory(shell, member.paths[i]!, { path, id, signal });
        return [];
      }
      case 'stage':
        await folder.update({ restoredRevision: Math.max(revision, folder.state.restoredRevision ?? 0) });
        // An interrupted run may have left a dropped member in some files.
        if (step.stage === 'starting' && this.#record.dropped.length > 0) await folder.setMembers(folder.state.members);
        await writeRestoreRecord(folder, { ...this.#record, stage: step.stage });
        this.#record = { ...this.#record, stage: step.stage };
        if (backupShell !== undefined) await keepPaused(backupShell);
        return [];
      case 'stop':
        assert(
          stage === 'exchanging',
          'a member is stopped before all have their data, or after the restored ones have started',
        );
        await stopUnit(shell, step.service);
        return [];
      case 'exchange':
        assert(stage === 'exchanging', 'data is exchanged after a restored member has started');
        await exchangeData(shell, step.paths, id, BEFORE_RESTORE + id);
        return [];
      case 'set-aside':
        await setDataAside(shell, step.paths, BEFORE_RESTORE + id);
        return [];
      case 'drop':
        return dropMember(folder, step.name, id);
      case 'compare': {
        const names = step.services.map(({ name }) => name);
        await compareMembers(invocation, cluster, names, this.#record);
        return isAuthEnabled ? tryPassword(folder, cluster, names[0]!) : [];
      }
      default:
        assert(step.kind !== 'start' || stage === 'starting', 'a member starts before all have the restored data');
        return this.#deployment.perform(step);
    }
  }
}
