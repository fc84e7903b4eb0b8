import { kv } from '@kontiki/proto';
import { formatTime } from '../../backup/format-time.js';
import { describeBreak } from '../../backup/histories.js';
import { chainOf, pointOf } from '../../backup/locations/open.js';
import { BackupReader } from '../../backup/read/backup-reader.js';
import { type LoggedChange, readLog } from '../../backup/read/change-log.js';
import type { Run } from '../../command-line/command.js';
import { forCell, toText } from '../../formats/text.js';
import { badArguments, Exit, ExitCode } from '../../process/exit.js';
import { offlinePrinter } from '../offline/run-offline.js';
import { openRequiredBackup } from './chosen-backup.js';
import { withReasons } from './exit-with.js';
import { selectorsOf } from './flag-values.js';

export const log: Run = withReasons(async (invocation) => {
  const { flags, host } = invocation;
  await offlinePrinter(invocation);
  const format = flags.text('write-out');
  if (format !== 'simple' && format !== 'json') throw badArguments(`backup log prints simple or json, not ${format}`);
  const [since, until] = ['since', 'until'].map((name) => (flags.isSet(name) ? pointOf(flags, name) : undefined));
  if (since?.kind === 'latest') throw badArguments('--since must be a revision, a time, or a time ago such as 10m');
  const filter = { selectors: selectorsOf(flags), since, until, chain: chainOf(flags) };
  const hasValues = flags.isOn('values');
  let chain = 1;
  await using backup = await openRequiredBackup(invocation, { needsKey: true });
  const { breaks, damage } = await readLog(new BackupReader(backup), filter, async (changes) => {
    let text = '';
    for (const change of changes) {
      if (format === 'simple' && change.chain !== chain) text += `chain ${change.chain}:\n`;
      chain = change.chain;
      text += `${format === 'json' ? toJson(change, hasValues) : toLine(change, hasValues)}\n`;
    }
    if (text === '') return;
    host.stdout.write(text);
    await host.stdout.flushed();
  });
  for (const each of breaks) host.stderr.write(`${describeBreak(each)}\n`);
  if (damage.length > 0) throw new Exit(ExitCode.Error, `changes may be left out: ${damage.join('; ')}`);
});

function typeOf({ event }: LoggedChange): 'PUT' | 'DELETE' | 'USERS' {
  return event === undefined ? 'USERS' : event.type === kv.Event_EventType.PUT ? 'PUT' : 'DELETE';
}

function toLine(change: LoggedChange, hasValues: boolean): string {
  const { revision, earliestMs, latestMs, event } = change;
  const time = earliestMs === latestMs ? formatTime(latestMs) : `${formatTime(earliestMs)}/${formatTime(latestMs)}`;
  const type = typeOf(change);
  const texts = event === undefined ? [] : [event.kv!.key, ...(hasValues && type === 'PUT' ? [event.kv!.value] : [])];
  return [revision, time, type, ...texts.map((bytes) => forCell(toText(bytes)))].join('  ');
}

/** Keys and values are in base64, as in all JSON of etcd. */
function toJson(change: LoggedChange, hasValues: boolean): string {
  const { chain, revision, earliestMs, latestMs, event } = change;
  const type = typeOf(change);
  const base64 = (bytes?: Uint8Array): string | undefined => bytes && Buffer.from(bytes).toString('base64');
  return JSON.stringify({
    chain,
    revision,
    earliest: formatTime(earliestMs),
    latest: formatTime(latestMs),
    type,
    key: base64(event?.kv?.key),
    value: hasValues && type === 'PUT' ? base64(event!.kv!.value) : undefined,
    lease: event?.kv?.lease ? event.kv!.lease.toString(16) : undefined,
  });
}
