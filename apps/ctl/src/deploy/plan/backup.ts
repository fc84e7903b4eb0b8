import { DEPLOY_FILE } from '../../cluster-folder/names.js';
import type { ClusterFacts } from './model.js';
import { isFirstStart, isRestartPending, requiresRestart, updateSteps } from './package-and-files.js';
import { isOtherBackup, refusalOfService } from './refusals.js';
import { asStopped, type Situation } from './situation.js';
import type { Outcome, Step } from './steps.js';

const MIN_FREE_BYTES = 2 ** 20;
/** Even a quiet cluster gets a restore point each minute. */
const MAX_LAG_SECONDS = 300;

/** Who may log in to the cluster, if that is known. */
type Access = Pick<ClusterFacts, 'isAuthEnabled' | 'users'> | undefined;

interface BackupOptions {
  /** `new`: earlier steps enable authentication, and so create the backup's user. */
  readonly access: Access | 'new';
  /** Whether it is started or restarted in any case. */
  readonly starts?: boolean;
}

/** After a restore or a recovery. Whatever keeps the backup from starting does not keep the members from serving. */
export function planBackupOfNewHistory(situation: Situation, earlier: readonly Step[], access: Access): Outcome {
  const { wanted, targets, unreachable } = situation;
  const target = targets.find(({ service }) => service.role === 'backup');
  const machine = unreachable.find(({ role }) => role === 'backup')?.machine;
  const later = `The cluster has no backup until you run \`${wanted.command('cluster deploy --start backup')}\``;
  if (machine !== undefined)
    return {
      warnings: [`${later}: ${machine} is unreachable. If it is lost, name another backup-machine in ${DEPLOY_FILE}`],
    };
  if (target !== undefined && isOtherBackup(target, situation))
    return {
      warnings: [`${target.title} belongs to another cluster, so it is only read, and this cluster has no backup`],
    };
  const refusal = target && refusalOfService(target, situation);
  if (refusal) return { left: [`${later}: ${target.title} ${refusal}`] };
  return planBackup({ ...situation, targets: targets.map(asStopped) }, earlier, { access, starts: true });
}

/** Updates and starts the backup service. @param earlier  the steps of the members, one of which may share its machine */
export function planBackup(situation: Situation, earlier: readonly Step[], { access, starts }: BackupOptions): Outcome {
  const [left, warnings]: [string[], string[]] = [[], []];
  const { wanted, targets, members, options } = situation;
  const target = targets.find(({ service }) => service.role === 'backup');
  const cluster = access === 'new' ? undefined : access;
  if (cluster?.isAuthEnabled === false) {
    warnings.push(`Authentication is disabled. To enable it, run \`${wanted.command('cluster enable-auth')}\``);
  }
  if (!wanted.services.some(({ role }) => role === 'backup')) {
    warnings.push(
      `This command manages no backup, because the folder has none in ${DEPLOY_FILE}. Unless you run one yourself, see docs/guides/back-up-and-restore.md`,
    );
  }
  if (target === undefined) return { warnings };
  const { service, facts, isRunning, title } = target;
  const user = wanted.backupUser;
  if (user === undefined || (cluster?.isAuthEnabled === true && !cluster.users.includes(user))) {
    const cause = user === undefined ? `${service.source} has no certificate` : `its user ${user} has been deleted`;
    const issue = wanted.command('cert issue NAME --role root');
    left.push(
      `${title} was not deployed, because ${cause}. Run \`${issue}\` with a new name, and set backup-client: NAME in ${DEPLOY_FILE}`,
    );
    return { left, warnings };
  }
  const neighbour = members.find(
    (each) => each.service.machine === service.machine && each.facts.device === facts.device,
  );
  if (neighbour !== undefined && service.dataDirectory !== undefined) {
    warnings.push(
      `The backup shares the disk of ${neighbour.service.name}, and would be lost with it. Choose another place in ${DEPLOY_FILE}`,
    );
  }
  const steps = [...updateSteps(situation, target, 'founded', earlier)];
  const isFirst = isFirstStart(target);
  const isDue = isRunning
    ? requiresRestart([...earlier, ...steps], target) || isRestartPending(target) || facts.state === 'crashed'
    : isFirst || starts || options.start?.includes(service.name);
  if (isDue) steps.push({ kind: 'start-backup', service, isFirst });
  else if (!isRunning) {
    // With a pending restart, it has failed instead of being stopped on purpose.
    const list = facts.record?.pending === undefined ? warnings : left;
    list.push(`${title} is stopped. To start it, add --start ${service.name}`);
  }
  const { freeBytes = Infinity, lagSeconds = 0 } = isDue ? {} : facts;
  if (freeBytes < MIN_FREE_BYTES) {
    left.push(
      `${title} cannot record, because the disk of ${service.dataDirectory} is full. Make room there, or change backup-to in ${DEPLOY_FILE}`,
    );
  } else if (lagSeconds > MAX_LAG_SECONDS) {
    const minutes = Math.floor(lagSeconds / 60);
    warnings.push(
      `${title} has recorded nothing for ${minutes} minutes. Run \`journalctl --unit kontiki-backup\` there`,
    );
  }
  if (isFirst && access !== 'new') {
    warnings.push(`${title} is new. If an earlier backup was lost, its restore points are gone`);
  }
  return { steps, left, warnings };
}
