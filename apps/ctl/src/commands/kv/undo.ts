import { toLatin1 } from '@kontiki/std';
import { planUndo, readWrites, type StoreLimits, TransferError } from '@kontiki/transfer';
import type { Run } from '../../command-line/command.js';
import { toBytes } from '../../formats/text.js';
import { readOwnRights } from '../../keys/own-rights.js';
import { badArguments } from '../../process/exit.js';
import { failedWith } from '../../session/error-kinds.js';
import { JoinedBackup } from '../backup/joined-backup.js';
import { withSession } from '../with-session.js';
import { afterCompaction, carryOut, keyList, leaseChoicesOf } from './carry-out.js';
import { connectedStore } from './flag-values.js';

export const undo: Run = async (invocation) => {
  const { args, flags, host } = invocation;
  if (args.length !== 1 || !/^[1-9]\d{0,14}$/.test(args[0]!))
    throw badArguments(`kv undo takes the revision of one change, which "${host.name} history" lists`);
  const revision = Number(args[0]);
  const folder = toLatin1(toBytes(flags.text('prefix')));
  await withSession(invocation, async (connected) => {
    const store = connectedStore(connected, flags);
    await using backup = new JoinedBackup(invocation, store);
    const { history } = backup;
    let isLimited = false;
    /**
     * Asked only after the server has refused to show all keys. The roles choose what is read, and refuse no write:
     * behind a proxy with a namespace they name other keys.
     */
    const limits = async (): Promise<StoreLimits> => {
      isLimited = true;
      const rights = await readOwnRights(connected.session, flags.text('cert'), connected.limited);
      return { ...(await store.limits()), ...rights?.limits };
    };
    await carryOut(invocation, store, {
      name: 'undo',
      backup,
      onConflict: 'skip',
      async plan(options) {
        const writes = await readWrites({ ...history.storeFor([]), limits }, revision, { folder, isFolderOnly: true });
        const which = folder !== '' ? ' with this prefix' : isLimited ? ' that your user may read and write' : '';
        if (writes.length === 0) host.stdout.write(`Revision ${revision} has changed no key${which}\n`);
        else if (isLimited) host.stdout.write(`This undo covers only the keys${which}\n`);
        const past = history.storeFor(writes.map(({ target }) => target));
        return planUndo(past, { writes, ...leaseChoicesOf(flags) }, options);
      },
      remedyFor(error) {
        const code = error instanceof TransferError ? error.code : undefined;
        if (code === 'transfer.undo.compacted') return afterCompaction(host.name, backup);
        if (code === 'transfer.undo.tooMany') return ', or name one with --prefix';
        return failedWith(error, 'PermissionDenied')
          ? '. With --prefix, name keys that your user may read and write'
          : '';
      },
      notesOn: ({ changedSince, kept, copied }) => [
        ...keyList(`Left as they are, because they were touched after revision ${revision}`, changedSince),
        ...keyList(
          folder !== ''
            ? 'Not deleted with --prefix, because they may hold the value of a key outside it'
            : isLimited
              ? `Kept, because they may hold the value of a key that your user cannot restore. If they do not, use "${host.name} del"`
              : 'Kept, because they may hold the value of a key that does not come back',
          kept,
        ),
        ...keyList(`If revision ${revision} has moved these keys, copies remain under their new names`, copied),
      ],
    });
  });
};
