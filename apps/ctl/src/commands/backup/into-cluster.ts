import { rpc } from '@kontiki/proto';
import { fromLatin1 } from '@kontiki/std';
import { type Change, CompactedError, type Comparison, countsOf, type Key, TransferError } from '@kontiki/transfer';
import { compareWithPoint, type EndedLeases } from '../../backup/into-cluster.js';
import { fetchPoint } from '../../backup/locations/fetch-point.js';
import { isRelativePoint } from '../../backup/read/point.js';
import type { Invocation } from '../../command-line/command.js';
import { leaseIdOf } from '../../formats/lease-hex.js';
import { forCell, toText } from '../../formats/text.js';
import { storeOf } from '../../keys/session-store.js';
import { writePlan } from '../../keys/write-plan.js';
import { printChanges } from '../../printers/planned-changes.js';
import { checkNoneTooLarge } from '../../printers/write-report.js';
import { badArguments, Exit, ExitCode } from '../../process/exit.js';
import { openProgress } from '../../process/progress.js';
import { failedWith } from '../../session/error-kinds.js';
import { withSession } from '../with-session.js';
import { openRequiredBackup } from './chosen-backup.js';
import { selectorsOf } from './flag-values.js';

/** For a lease of format 1 that had ended before its TTL could be asked for. */
const DEFAULT_TTL_SECONDS = 60;
const ACTIONS = { new: 'create', changed: 'change', deleted: 'delete', equal: 'keep' } as const;
const ENDED_LEASES: readonly EndedLeases[] = ['skip', 'grant', 'detach'];

/** `backup restore --into-cluster`: a dry run, or with `--apply` the writes. */
export async function restoreIntoCluster(invocation: Invocation): Promise<void> {
  const { flags, host } = invocation;
  const selectors = selectorsOf(flags);
  if (selectors.length === 0 || selectors.some(({ key }) => key.length === 0)) {
    throw badArguments(
      '--into-cluster needs a --prefix that is not empty, or an --exact-key; for all keys restore the cluster',
    );
  }
  const endedLeases = ENDED_LEASES.find((choice) => choice === flags.text('ended-leases'));
  if (endedLeases === undefined) {
    throw badArguments(`--ended-leases must be skip, grant or detach, not ${flags.text('ended-leases')}`);
  }
  const isDryRun = !flags.isSet('apply');
  if (!isDryRun && (flags.number('apply') === 0 || isRelativePoint(flags.text('at')))) {
    throw badArguments('give --at and --apply as the dry run prints them: they name exactly what you have seen');
  }
  if (isDryRun && flags.isSet('plan')) throw badArguments('--plan needs --apply');
  await withSession(invocation, async ({ session, limited }) => {
    // Users are not put back, so it does not matter which they were.
    let notes: readonly string[] = [];
    await using backup = await openRequiredBackup(invocation, { needsKey: true, isOfEndpoints: true });
    await using point = await fetchPoint(
      invocation,
      {
        usersFrom: 'after',
        onPlan: (position) => {
          ({ notes } = position);
        },
      },
      backup,
    );
    const store = storeOf(session, { limited, maxRequestBytes: flags.number('max-request-bytes') });
    const { header } = await session.call(
      rpc.KVDefinition.methods.range,
      { key: selectors[0]!.key, countOnly: true },
      limited,
    );
    const revision = flags.number('apply') || header!.revision;
    const ttlOf = (id: string): number => point.leases.get(leaseIdOf(id)) ?? DEFAULT_TTL_SECONDS;
    const restore = await compareWithPoint(store, point, {
      selectors,
      endedLeases,
      recreatesLeased: flags.isOn('recreate-leased'),
      async grantLease(id) {
        await session.call(rpc.LeaseDefinition.methods.leaseGrant, { ID: leaseIdOf(id), TTL: ttlOf(id) }, limited);
      },
      clusterId: header!.clusterId,
      revision,
      planId: flags.text('plan'),
    }).catch(exitForPlan);
    if (flags.isSet('plan') && flags.text('plan') !== restore.planId) {
      throw badArguments(
        'the dry run of this --plan had other keys, another point, another cluster or other flags for leases, or a lease has ended ' +
          'or returned since. Nothing was written: repeat the dry run, without --plan and --apply',
      );
    }
    const line = (text: string): void => host.stdout.write(`${text}\n`);
    const steps = restore.shown.changes.filter(({ kind }) => kind !== 'equal');
    const expired = new Set(restore.shown.expired);
    const titleOf = (change: Change): string => describe(change, expired.has(change.key), ttlOf);
    await printChanges(steps, host, { showsSecrets: flags.isOn('show-secrets'), titleOf });
    for (const text of summarize(
      restore.shown,
      `From revision ${revision} of the cluster to ${point.revision} of the backup`,
    ))
      line(text);
    for (const note of notes) line(note);
    const clusterId = header!.clusterId.toString(16);
    if (clusterId !== point.full.clusterId)
      line(`The backup is of cluster ${point.full.clusterId}, and this one is ${clusterId}`);
    if (steps.length === 0 && isDryRun) return line('There is nothing to write');
    if (isDryRun) {
      await restore.check().catch(exitForPlan);
      const at = `--at ${point.revision}${point.chain > 1 ? ` --chain ${point.chain}` : ''}`;
      return line(
        `Nothing was written. To write it, repeat the command with --plan ${restore.planId} ${at} --apply ${revision}`,
      );
    }
    const plan = await restore.plan().catch(exitForPlan);
    const bar = await openProgress(host, 'write');
    const { ending, error, changed } = await writePlan(store, plan, 'skip', {
      onProgress: (phase, done, total) => phase === 'writing' && bar.update(done, total),
    });
    bar.close();
    if (ending !== 'complete') {
      const outcome = 'a part may be written; the same command continues';
      throw new Exit(ExitCode.Error, `${(error as Error).message}: ${outcome}`, { cause: error });
    }
    const conflicts = new Set([...plan.changedSince, ...changed.map(({ key }) => key)]);
    for (const key of conflicts) line(`changed meanwhile  ${shown(key)}`);
    const total = new Set([...steps.map(({ key }) => key), ...conflicts]).size;
    line(
      total === 0
        ? 'There is nothing to write'
        : `${total - conflicts.size} of ${total} keys are as at revision ${point.revision} again`,
    );
    checkNoneTooLarge(plan.tooLarge);
    if (conflicts.size === 0) return;
    const remedy = 'they are left as they are. A new dry run shows them';
    throw new Exit(ExitCode.Error, `${conflicts.size} of the keys were changed after revision ${revision}: ${remedy}`);
  });
}

function exitForPlan(cause: Error): never {
  if (cause instanceof CompactedError || failedWith(cause, 'Compacted', 'FutureRev'))
    throw new Exit(ExitCode.Error, `${cause.message}: repeat the dry run, without --plan and --apply`, { cause });
  throw cause instanceof TransferError
    ? new Exit(ExitCode.Error, `${cause.message}. Nothing was written`, { cause })
    : cause;
}

function describe({ key, kind, value, lease }: Change, hasEnded: boolean, ttlOf: (id: string) => number): string {
  const details = value === undefined ? [] : [`${value.length} bytes`];
  if (!lease) details.push(...(hasEnded ? ['its lease has ended, and it gets none'] : []));
  else
    details.push(
      hasEnded ? `its lease ${lease} has ended and is granted again for ${ttlOf(lease)} s` : `lease ${lease}`,
    );
  return `${ACTIONS[kind]}  ${shown(key)}${details.length === 0 ? '' : `  (${details.join(', ')})`}`;
}

/** The keys that are left out, the counts, and the flags that would include those keys. */
function summarize({ changes, expired, leased, tooLarge }: Comparison, title: string): readonly string[] {
  const included = new Set([...changes.map(({ key }) => key), ...tooLarge]);
  const [ended, released] = [expired, leased].map((keys) => keys.filter((key) => !included.has(key))) as [Key[], Key[]];
  const skipped = [
    ...ended.map((key) => `skip    ${shown(key)}  (its lease has ended)`),
    ...released.map((key) => `skip    ${shown(key)}  (it had a lease, and is deleted or has another one)`),
    ...tooLarge.map((key) => `skip    ${shown(key)}  (too near the request limit)`),
  ];
  const counts = countsOf(changes);
  return [
    ...skipped,
    `${title}: ${counts.new} to create, ${counts.changed} to change, ${counts.deleted} to delete, ${skipped.length} to skip, ${counts.equal} equal`,
    ...(ended.length > 0 ? ['To put back keys whose lease has ended, give --ended-leases=grant or detach'] : []),
    ...(released.length > 0
      ? ['To give keys their earlier lease, which takes a released lock again, give --recreate-leased']
      : []),
  ];
}

function shown(key: string): string {
  return forCell(toText(fromLatin1(key)));
}
