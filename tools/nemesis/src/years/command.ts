import { rmSync } from 'node:fs';
import { messageOf } from '@kontiki/std';
import { integerArgument, SmallDisk } from '@kontiki-tools/harness';
import { Command } from 'commander';
import { BadTeam } from './bad-team.js';
import { expiriesMs, finalChecks } from './final-checks.js';
import { GoodTeam } from './good-team.js';
import { DISK_MIB, MIB, Operator, type Scale } from './operator.js';
import { Site } from './site.js';
import { Timeline } from './timeline.js';
import { Usage } from './usage.js';

interface Arguments {
  readonly minutes: number;
  readonly disks: number;
  readonly keep: boolean;
}

const LIFETIMES = 3;
/** Team A's writers may be behind their schedule at the end. */
const RATE_MARGIN = 1.04;

export const years: Command = new Command('years')
  .description("three years of the manual's cluster, scaled down: two teams, backups, renewals, and a replaced member")
  .option('--minutes <n>', 'duration', integerArgument(4), 20)
  .option('--disks <n>', 'how many times the size of a disk is written', integerArgument(1), 10)
  .option('--keep', 'keep the logs after a success too', false)
  .action(run);

async function run({ minutes, disks, keep }: Arguments): Promise<void> {
  if (!SmallDisk.isPossible()) years.error('this scenario mounts small disks: run it as root on Linux');
  const seconds = minutes * 60;
  const scale: Scale = {
    durationMs: seconds * 1000,
    lifetimeSeconds: Math.floor(seconds / LIFETIMES) - 1,
    bytesPerSecond: (RATE_MARGIN * disks * DISK_MIB * MIB) / seconds,
  };
  const site = new Site();
  const operator = new Operator(site, scale);
  console.log(`${minutes} minutes in ${site.directory}`);
  let failures = 0;
  const report = (holds: boolean, text: string): void => {
    console.log(`${holds ? 'ok    ' : 'FAILED'}  ${text}`);
    if (!holds) failures++;
  };
  try {
    await site.run('hash logrotate age age-keygen || { echo "install logrotate and age"; exit 1; }');
    await operator.setUp();
    const writtenDisks = (await live(site, operator, scale, report)) / MIB / DISK_MIB;
    report(
      writtenDisks >= disks,
      `team A wrote ${writtenDisks.toFixed(1)} times the size of a disk of ${DISK_MIB} MiB`,
    );
  } catch (error) {
    report(false, messageOf(error));
  }
  await operator.close();
  report(
    site.unexpectedExits.length === 0,
    `processes that ended by themselves: ${site.unexpectedExits.join(', ') || 'none'}`,
  );
  if (failures > 0 || keep) console.log(`the logs are in ${site.directory}`);
  else rmSync(site.directory, { recursive: true });
  // After an error, clients may still be reconnecting.
  process.exit(failures === 0 ? 0 : 1);
}

/** Runs the three years, and reports each result. @returns the bytes that team A has written */
async function live(
  site: Site,
  operator: Operator,
  scale: Scale,
  report: (holds: boolean, text: string) => void,
): Promise<number> {
  const yearMs = scale.lifetimeSeconds * 1000;
  const firstExpiryMs = Math.max(...expiriesMs(site));
  const [good, bad, usage] = [new GoodTeam(site, operator), new BadTeam(site, operator), new Usage()];
  const timeline = new Timeline(scale.durationMs);
  await good.start(timeline, scale.bytesPerSecond);
  bad.start(timeline);
  timeline.every(yearMs / 12, 'the renewal timer runs', () => operator.renewCertificates());
  timeline.every(yearMs / 6, 'logrotate runs', () => operator.rotateLogs());
  timeline.every(yearMs / 2, 'the passwords are changed', () => operator.rotatePasswords());
  timeline.at(0.27, 'a member is replaced', async () => timeline.say(`replaced ${await operator.replaceLeader()}`));
  timeline.every(1000, 'disks and memory are measured', async () => usage.sample(operator.machines, timeline.progress));
  const progress = setInterval(() => timeline.say(usage.latest()), yearMs / 4);
  await timeline.finished();
  clearInterval(progress);

  for (const [name, { succeeded, failed, slowestMs }] of timeline.tallies) {
    report(
      failed === 0 && succeeded > 0,
      `${name}: ${succeeded} times, ${failed} failures, at most ${slowestMs.toFixed(0)} ms`,
    );
  }
  for (const [misuse, { accepted, refused }] of bad.counts) {
    report(refused > 0, `team B's ${misuse} reach a limit: ${accepted} accepted, ${refused} refused`);
  }
  for (const { isLevel, text } of usage.trends()) report(isLevel, text);
  const lifetimes = 1 + (Date.now() - firstExpiryMs) / yearMs;
  const areRenewed = expiriesMs(site).every((ms) => ms > Date.now() && ms <= Date.now() + yearMs);
  report(
    lifetimes >= LIFETIMES && areRenewed,
    `certificates are valid after ${lifetimes.toFixed(2)} lifetimes of ${yearMs / 1000} s`,
  );
  bad.stop();
  await good.stop();
  for (const [name, check] of Object.entries(finalChecks(site, operator, good))) {
    await check().then(
      (figures) => report(true, `${name}: ${figures}`),
      (error: unknown) => report(false, `${name}: ${messageOf(error)}`),
    );
  }
  return good.writtenBytes;
}
