import { rpc } from '@kontiki/proto';
import { isFile } from '../../backup/locations/open.js';
import { openSnapshotTarget } from '../../backup/locations/snapshot-object.js';
import type { Run } from '../../command-line/command.js';
import { badArguments } from '../../process/exit.js';
import type { CallError } from '../../session/call-error.js';
import { isSerializable } from '../../session/consistency.js';
import { failedWith } from '../../session/error-kinds.js';
import { type CallOptions, Session } from '../../session/session.js';
import { interrupted, receive, writeFile } from '../../snapshot/download.js';
import { catchUp, chooseSnapshotSource, SAVE_STALE } from '../../snapshot/snapshot-source.js';
import { prepare } from '../with-session.js';

const CONSISTENCY = 'ETCDCTL_CONSISTENCY';

export const save: Run = async (invocation) => {
  const { args, flags, host } = invocation;
  if (args.length !== 1) throw badArguments('snapshot save expects one argument <filename>');
  const path = args[0]!;
  const { settings, log, limited } = await prepare(invocation, [CONSISTENCY]);
  const { endpoints } = settings;
  // For automation that was written for etcdctl, and passes its settings as variables.
  if (host.env[CONSISTENCY]) flags.setDefault('consistency', host.env[CONSISTENCY]);
  const mayBeStale = isSerializable(flags);
  // etcdctl refuses to choose.
  if (endpoints.length === 0 || (endpoints.length > 1 && host.name === 'etcdctl')) {
    const given = `[${endpoints.join(' ')}]`;
    throw interrupted(`snapshot must be requested to one selected node, not multiple ${given}`);
  }
  const { encode, upload, isEncrypted } = await openSnapshotTarget(flags, path);
  const endpoint = endpoints.length === 1 ? endpoints[0]! : await chooseSnapshotSource(settings, limited);
  await using session = await Session.open({ ...settings, endpoints: [endpoint] }, log).catch((error: Error) => {
    throw interrupted(error.message, error);
  });
  // Without a limit of the user's it may take as long as it needs.
  const source = { session, host, log, limit: flags.isSet('command-timeout') ? limited : {}, version: '' };
  if (!mayBeStale) await checkCurrent(session, limited);
  if (upload === undefined) {
    const revision = await revisionOf(session, limited);
    await writeFile(path, encode(receive(source)), log, async () => {
      if (!(await isFile(path))) return;
      const warning = await (await loadEarlier()).keepLaterSnapshot(path, revision);
      if (warning !== undefined) host.stderr.write(`Warning: ${warning}.\n`);
    });
    if (isEncrypted && revision !== undefined) await (await loadEarlier()).recordRevision(path, revision);
  } else await upload(encode(receive(source)));
  log.write('info', 'saved', { path });
  const { version } = source;
  host.stdout.write(`Snapshot saved at ${path}\n${version === '' ? '' : `Server version ${version}\n`}`);
};

/** Most runs do not need the reader of snapshots. */
function loadEarlier(): Promise<typeof import('../../snapshot/earlier-snapshot.js')> {
  return import('../../snapshot/earlier-snapshot.js');
}

/** A snapshot that is requested afterwards has at least this revision. */
async function revisionOf(session: Session, limited: CallOptions): Promise<number | undefined> {
  // A member in trouble may still send a snapshot.
  const status = await session.call(rpc.MaintenanceDefinition.methods.status, {}, limited).catch(() => undefined);
  return status?.header?.revision;
}

/** @throws Exit */
async function checkCurrent(session: Session, limited: CallOptions): Promise<void> {
  // First, because the remedy below does not help if the member does not respond at all.
  await session.call(rpc.MaintenanceDefinition.methods.status, {}, limited).catch((error: CallError) => {
    throw interrupted(error.message, error);
  });
  await catchUp(session, limited).catch((error: CallError) => {
    if (failedWith(error, 'needs-login', 'wrong-credentials')) throw interrupted(error.message, error);
    throw interrupted(
      `nothing was saved, because the member cannot confirm that it has the latest writes (${error.description}). ` +
        `Name a voter that has a quorum, or ${SAVE_STALE}`,
      error,
    );
  });
}
