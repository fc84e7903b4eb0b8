import { findEtcd, type ServerKind, SmallDisk } from '@kontiki-tools/harness';
import { type Command, InvalidArgumentError, Option } from 'commander';
import { milliseconds } from '../faults/context.js';
import { TROUBLE_FAULTS, type TroubleName } from './faults.js';
import { type Measurement, measure, ROLES, type Role } from './measure.js';

interface TroubleArguments {
  readonly kind: readonly TroubleName[];
  readonly role: readonly Role[];
  readonly server: readonly ServerKind[];
  readonly seconds: number;
  readonly etcd?: string;
}

/** A pause counts as a stop only if it outlasts an election. */
const MIN_SECONDS = 6;

/** Adds `trouble`, which prints a table of the longest pauses of writes. */
export function addTroubleCommand(nemesis: Command): void {
  const some = (flags: string, description: string, all: readonly string[]): Option =>
    new Option(flags, description).choices(all).default(all, 'all');
  nemesis
    .command('trouble')
    .description(
      'the longest pause of writes to healthy members while one member is in trouble, beside etcd; needs root',
    )
    .addOption(some('--kind <names...>', 'of trouble', Object.keys(TROUBLE_FAULTS)))
    .addOption(some('--role <names...>', 'of the member in trouble', ROLES))
    .addOption(some('--server <names...>', 'to be measured', ['kontiki', 'etcd']))
    .option('--seconds <n>', 'duration of each trouble', secondsOf, 8)
    .option('--etcd <path>', 'the path of etcd')
    .action((options: TroubleArguments, command: Command) => {
      if (options.server.includes('etcd') && (options.etcd ?? findEtcd()) === undefined) {
        command.error('there is no etcd: run tools/setup/install-etcd.sh, or pass --server kontiki');
      }
      if (options.kind.some((name) => 'disk' in TROUBLE_FAULTS[name]) && !SmallDisk.isPossible()) {
        command.error('the kinds space and stall mount disks: run this as root, or pass --kind corruption link');
      }
      return runTrouble(options);
    });
}

async function runTrouble({ kind, role: roles, server: servers, seconds, etcd }: TroubleArguments): Promise<void> {
  const rows = [['trouble', 'of', ...servers]];
  for (const trouble of kind) {
    console.log(`${trouble}: ${TROUBLE_FAULTS[trouble].description}`);
    for (const role of roles) {
      const row: string[] = [trouble, role];
      for (const server of servers) {
        const found = await measure({ trouble, role, server, etcd, seconds }).catch((error: Error) => error);
        console.log(`  ${role}, ${server}: ${found instanceof Error ? found.message : detailsOf(found)}`);
        row.push(found instanceof Error ? 'not measured' : pauseOf(found));
        if (found instanceof Error || (server === 'kontiki' && found.isStopped)) process.exitCode = 1;
      }
      rows.push(row);
    }
  }
  console.log(`\nThe longest pause of writes to healthy voters, in ${seconds} s of trouble:\n\n${tableOf(rows)}`);
}

function pauseOf({ pauseMs, isStopped }: Measurement): string {
  return isStopped ? 'writes stop' : milliseconds(pauseMs);
}

function detailsOf(found: Measurement): string {
  const { slowestMs, leads, livez, readyz, errors } = found;
  const status = (code: number): string => (code === 0 ? 'silent' : String(code));
  const member = `it ${leads ? 'leads' : 'does not lead'}, /livez ${status(livez)}, /readyz ${status(readyz)}`;
  return [pauseOf(found), `slowest write ${milliseconds(slowestMs)}`, member, ...errors].join('; ');
}

/** In Markdown. */
function tableOf([head = [], ...rows]: readonly (readonly string[])[]): string {
  const widths = head.map((_, i) => Math.max(...[head, ...rows].map((row) => row[i]!.length)));
  const rule = widths.map((width) => '-'.repeat(width));
  return [head, rule, ...rows]
    .map((row) => `| ${row.map((cell, i) => cell.padEnd(widths[i]!)).join(' | ')} |`)
    .join('\n');
}

function secondsOf(text: string): number {
  const seconds = Number(text);
  if (!(seconds >= MIN_SECONDS && seconds <= 300))
    throw new InvalidArgumentError(`it must be from ${MIN_SECONDS} to 300`);
  return seconds;
}
