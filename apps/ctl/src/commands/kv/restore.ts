import { planRestore, rangeOf, type SavedKey, type Selected, type Store } from '@kontiki/transfer';
import type { Invocation, Run } from '../../command-line/command.js';
import { badArguments } from '../../process/exit.js';
import { failedWith } from '../../session/error-kinds.js';
import { oldestRevision } from '../../session/key-history.js';
import { JoinedBackup } from '../backup/joined-backup.js';
import { keyOrPrefix } from '../key-or-prefix.js';
import { withSession } from '../with-session.js';
import { afterCompaction, carryOut, keyList, leaseChoicesOf } from './carry-out.js';
import { connectedStore, onConflictOf } from './flag-values.js';

export const restore: Run = async (invocation) => {
  const { flags, host } = invocation;
  const target = keyOrPrefix(invocation);
  const revision = flags.number('rev');
  if (revision < 1 && (flags.isSet('rev') || !flags.isSet('snapshot')))
    throw badArguments(
      `kv restore needs --snapshot, or --rev: the revision before the change, which "${host.name} history" lists`,
    );
  const unused = ['from', 'ssh-user'].find((name) => flags.isSet(name) && flags.isSet('snapshot'));
  if (unused !== undefined) throw badArguments(`--${unused} is for a backup, and does not go with --snapshot`);
  const [deletesLater, skipsExisting] = [flags.isOn('delete-newer'), flags.isOn('skip-existing')];
  if (deletesLater && skipsExisting)
    throw badArguments('--skip-existing never deletes a key: leave out either it or --delete-newer');
  const onConflict = onConflictOf(flags, skipsExisting);
  const snapshot = flags.isSet('snapshot') ? await readSnapshot(invocation, target) : undefined;
  const source = snapshot?.keys ?? revision;
  const choices = { selection: [target], source, deletesLater, skipsExisting, ...leaseChoicesOf(flags) };

  await withSession(invocation, async (connected) => {
    const store = connectedStore(connected, flags);
    await using backup = new JoinedBackup(invocation, store);
    let seenAt: number | undefined;
    const { count, counts, later, leased, expired, tooLarge } = await carryOut(invocation, store, {
      name: 'restore',
      onConflict,
      backup,
      async plan(options) {
        if (snapshot === undefined) return planRestore(backup.history.storeFor([target]), choices, options);
        if (!skipsExisting) return planRestore(store, choices, options);
        seenAt = await compactedAfter(store, target, snapshot.revision);
        const since = seenAt === undefined ? { savedAt: snapshot.revision } : { seenAt };
        return planRestore(store, { ...choices, ...since }, options);
      },
      async remedyFor(error) {
        if (!failedWith(error, 'Compacted')) return '';
        const oldest = await oldestRevision(store, target, revision);
        return `${oldest === undefined ? '' : `. The history begins at revision ${oldest}`}${afterCompaction(host.name, backup)}`;
      },
      notesOn: ({ later, counts: { changed, new: missing }, changedSince }) => [
        ...keyList(
          seenAt === undefined
            ? 'Left as they are, because they were made and deleted again after the snapshot'
            : `Left as they are, because they have changed since the compaction at revision ${seenAt}`,
          changedSince,
        ),
        ...(snapshot && skipsExisting && missing + changedSince.length > 0
          ? [limitsOfSnapshot(snapshot.revision, seenAt, host.name)]
          : []),
        ...(later > 0 && !deletesLater && !skipsExisting
          ? [`Newer keys that are kept without --delete-newer: ${later}`]
          : []),
        ...(changed > 0 && skipsExisting
          ? [`Different keys that are kept because of --skip-existing: ${changed}`]
          : []),
      ],
    });
    if (!host.stderr.isTerminal || count + leased.length + expired.length + tooLarge.length > 0) return;
    if ('key' in target && counts.equal + counts.changed + later === 0)
      host.stderr.write('For the keys in a folder, add --prefix.\n');
    else if (typeof source === 'number')
      host.stderr.write(`"${host.name} history" lists the changes of these keys, and "kv undo" takes one back.\n`);
  });
};

/** What a restore of the missing keys cannot know. @param compactedAt  of a compaction after the snapshot */
function limitsOfSnapshot(revision: number, compactedAt: number | undefined, program: string): string {
  const undo = `"${program} history --only-deletes" finds it, and "kv undo" takes back only that one, with the newest values`;
  return compactedAt === undefined
    ? `Keys that were deleted on purpose after revision ${revision} come back too. For one mistaken delete, ${undo}`
    : `The changes between the revisions ${revision} and ${compactedAt} are compacted: keys that were deleted on purpose then come back, ` +
        `and the snapshot cannot bring back values that were written then\nFor a later delete, ${undo}`;
}

async function readSnapshot(
  invocation: Invocation,
  target: Selected,
): Promise<{ readonly keys: readonly SavedKey[]; readonly revision: number }> {
  const snapshot = await (await import('../../backup/snapshot-keys.js')).readSnapshotKeys(invocation, target);
  const content = snapshot.keys.length === 0 ? ', which has no such key' : '';
  invocation.host.stdout.write(`Comparing with revision ${snapshot.revision} of the snapshot${content}\n`);
  return snapshot;
}

/**
 * The snapshot stands in only for what a compaction has removed. What the history still shows, others did afterwards.
 *
 * @returns the revision at which the history begins, if that is after `revision`
 */
async function compactedAfter(store: Store, target: Selected, revision: number): Promise<number | undefined> {
  const { from, end } = rangeOf(target);
  const { revision: current } = await store.range(from, end, { limit: 1, keysOnly: true });
  return current > revision ? oldestRevision(store, target, revision) : undefined;
}
