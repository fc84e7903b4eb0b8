import { CompactedError, type KeyChange, TransferError } from '@kontiki/transfer';
import type { Run } from '../../command-line/command.js';
import { storeOf } from '../../keys/session-store.js';
import { historyJson, historyLine } from '../../printers/history-lines.js';
import { badArguments, Exit, ExitCode } from '../../process/exit.js';
import { readChanges } from '../../session/key-history.js';
import { openOrigins } from '../../session/origins.js';
import { JoinedBackup } from '../backup/joined-backup.js';
import { keyOrPrefix } from '../key-or-prefix.js';
import { exitWith, withSession } from '../with-session.js';

/** The authors of a page are searched together. It ends at either limit. */
const PAGE_REVISIONS = 200;
const PAGE_CHANGES = 10_000;
const NO_REVISION = { revision: 0, count: 0 };
const MISSING = {
  unsupported: 'No authors: etcd, and Kontiki 0.6.0 or earlier, do not tell them.',
  permission: 'No authors: only users with the role root may read the audit log.',
  failed: 'Authors are missing: the search of the audit logs has failed. Try again with a longer --command-timeout.',
  'audit-log': 'Authors are missing: a member keeps no audit log. To record future ones, start all with --audit-log.',
} as const;

export const history: Run = async (invocation) => {
  const { flags, host } = invocation;
  const target = keyOrPrefix(invocation);
  if (flags.number('limit') < 0) throw badArguments('--limit is a number of changes, or 0 for all');
  const limit = flags.number('limit') || Number.POSITIVE_INFINITY;
  const hasOnlyDeletes = flags.isOn('only-deletes');
  await withSession(invocation, async ({ session, limited }) => {
    const format = flags.text('write-out');
    if (format !== 'simple' && format !== 'json') throw badArguments(`history prints simple or json, not ${format}`);
    const cluster = storeOf(session, { limited, maxRequestBytes: 0 });
    await using backup = new JoinedBackup(invocation, cluster);
    // Without --from, a backup that cannot be used only ends the list.
    const source = flags.isSet('from') ? backup.history.storeFor([]) : backup.optionalHistory();
    const changes = readChanges(session, source, target, { ...limited, hasOnlyDeletes });
    const read = (): ReturnType<typeof changes.next> =>
      changes.next().catch((error: unknown) => (backup.problemOf(error) ? backup.rethrow(error) : exitForRead(error)));
    let next = await read();
    const origins = openOrigins(session, limited.timeoutMs);
    let count = 0;
    let last: KeyChange | undefined;
    let [current, largest] = [NO_REVISION, NO_REVISION];
    while (!next.done && count < limit) {
      const page: KeyChange[] = [];
      const revisions = new Set<number>();
      while (!next.done && count < limit && page.length < PAGE_CHANGES && revisions.size < PAGE_REVISIONS) {
        page.push(next.value);
        const { revision } = next.value;
        revisions.add(revision);
        current = { revision, count: current.revision === revision ? current.count + 1 : 1 };
        if (current.count > largest.count) largest = current;
        count++;
        next = await read();
      }
      const known = await origins.read([...revisions]);
      const lineOf = (change: KeyChange): string => {
        const { time, call } = known.get(change.revision) ?? {};
        const origin = { time: time?.isExact ? time : (change.time ?? time), call };
        return format === 'json'
          ? historyJson(change, origin)
          : historyLine(change, origin, flags.isOn('show-secrets'));
      };
      host.stdout.write(page.map((change) => `${lineOf(change)}\n`).join(''));
      await host.stdout.flushed();
      last = page.at(-1);
    }
    await changes.return(undefined);
    const say = (text: string): void => (format === 'json' ? host.stderr : host.stdout).write(`${text}\n`);
    const end = next.done ? next.value : undefined;
    const what = hasOnlyDeletes ? 'deletes' : 'changes';
    if (end === undefined) say(`There are more ${what}: --limit 0 lists all.`);
    else if (end.oldest === 1) say(`There are no ${count === 0 ? '' : 'earlier '}${what}.`);
    else say(`The history begins at revision ${end.oldest}: earlier changes are compacted.`);
    if (end !== undefined && backup.problem !== undefined) say(`They are not listed, because ${backup.problem}.`);
    else if (end !== undefined && backup.hasEarlier) say(`${backup.limitText}.`);
    if (end?.endsWithKept && last!.revision < end.oldest)
      say(`To read or restore the value of revision ${last!.revision}, use --rev ${end.oldest}.`);
    const hint = `To take a change back: ${host.name} kv undo REVISION`;
    if (hasOnlyDeletes && end !== undefined && largest.count > 1)
      say(`Revision ${largest.revision} has deleted the most keys: ${largest.count}.`);
    if (hasOnlyDeletes && count > 0) say(hint);
    if (!host.stderr.isTerminal) return;
    if (count === 0 && 'key' in target) host.stderr.write('For the keys in a folder, add --prefix.\n');
    if (count === 0) return;
    if (origins.missing !== undefined) host.stderr.write(`${MISSING[origins.missing]}\n`);
    if (!hasOnlyDeletes) host.stderr.write(`${hint}\n`);
  });
};

function exitForRead(cause: unknown): never {
  if (cause instanceof TransferError) throw new Exit(ExitCode.Error, cause.message, { cause });
  if (!(cause instanceof CompactedError)) return exitWith()(cause);
  throw new Exit(ExitCode.Error, `a compaction has interrupted the list: ${cause.message}. Repeat the command`, {
    cause,
  });
}
