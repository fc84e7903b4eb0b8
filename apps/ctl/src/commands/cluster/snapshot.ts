import { type FileHandle, open, rename, rm } from 'node:fs/promises';
import { rpc } from '@kontiki/proto';
import type { Run } from '../../command-line/command.js';
import { badArguments, Exit, ExitCode } from '../../exit.js';
import { formatDuration } from '../../go/duration.js';
import { humanBytes } from '../../printers/rows.js';
import { openProgress } from '../../progress.js';
import { toCallError } from '../../session/call-error.js';
import { prepare } from '../../session/open.js';
import { type CallOptions, Session } from '../../session/session.js';
import { systemMessage } from '../../session/settings.js';

const { path: SNAPSHOT, requestType, responseType } = rpc.MaintenanceDefinition.methods.snapshot;
/** A database is whole pages; behind it comes its SHA-256. */
const PAGE_BYTES = 512;
const CHECKSUM_BYTES = 32;

export const save: Run = async (invocation) => {
  const { args, flags, host } = invocation;
  if (args.length !== 1) throw badArguments('snapshot save expects one argument <filename>');
  const path = args[0]!;
  const { settings, log, limited } = await prepare(invocation);
  const { endpoints } = settings;
  if (endpoints.length !== 1) {
    const given = `[${endpoints.join(' ')}]`;
    throw interrupted(`snapshot must be requested to one selected node, not multiple ${given}`);
  }
  await using session = await Session.open(settings, log).catch((error: Error) => {
    throw interrupted(error.message);
  });
  const partPath = `${path}.part`;
  const file = await open(partPath, 'w', 0o600).catch((error: unknown) => {
    throw interrupted(`could not open ${partPath} (${systemMessage('open', partPath, error)})`);
  });
  try {
    log.write('info', 'created temporary db file', { path: partPath });
    const startedMs = host.now();
    // Without a limit of the user's it may take as long as it needs.
    const limits = flags.isSet('command-timeout') ? limited : {};
    const bar = await openProgress(host, 'snapshot');
    log.write('info', 'fetching snapshot', { endpoint: endpoints[0]! });
    const { bytes, version } = await receive(session, file, limits, (done, total) => bar.update(done, total)).finally(
      () => bar.close(),
    );
    await file.sync();
    await file.close();
    const took = formatDuration(host.now() - startedMs);
    const fetched = { endpoint: endpoints[0]!, size: humanBytes(bytes), took, 'etcd-version': version };
    log.write('info', 'fetched snapshot', fetched);
    await rename(partPath, path).catch((error: unknown) => {
      throw interrupted(`could not rename ${partPath} to ${path} (${systemMessage('rename', path, error)})`);
    });
    log.write('info', 'saved', { path });
    host.stdout.write(`Snapshot saved at ${path}\n${version === '' ? '' : `Server version ${version}\n`}`);
  } finally {
    await file.close().catch(() => undefined);
    await rm(partPath, { force: true });
  }
};

async function receive(
  session: Session,
  file: FileHandle,
  limits: CallOptions,
  onProgress: (bytes: number, total: number) => void,
): Promise<{ readonly bytes: number; readonly version: string }> {
  let bytes = 0;
  let version = '';
  try {
    const stream = await session.stream(SNAPSHOT, limits);
    stream.send(requestType.encode(requestType.create()).finish());
    stream.end();
    for (let messages = await stream.receive(); messages !== undefined; messages = await stream.receive()) {
      for (const message of messages) {
        const part = responseType.decode(message);
        version ||= part.version;
        // Unlike `write`, it continues after the system has taken only a part.
        await file.appendFile(part.blob);
        bytes += part.blob.length;
        onProgress(bytes, bytes + part.remainingBytes);
      }
    }
  } catch (error) {
    throw interrupted(toCallError(error).message);
  }
  if (bytes % PAGE_BYTES !== CHECKSUM_BYTES) throw interrupted(`sha256 checksum not found [bytes: ${bytes}]`);
  return { bytes, version };
}

function interrupted(message: string): Exit {
  return new Exit(ExitCode.Interrupted, message);
}
