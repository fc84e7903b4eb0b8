import type { Invocation, Run } from '../../command-line/command.js';
import { toBytes } from '../../formats/text.js';
import { Mirror } from '../../keys/mirror.js';
import { badArguments, Exit, ExitCode } from '../../process/exit.js';
import type { Host } from '../../process/host.js';
import { toCallError } from '../../session/call-error.js';
import { Session } from '../../session/session.js';
import { limitsOf, readCredentials, readTls, type Settings } from '../../session/settings.js';
import { exitWith, withSession } from '../with-session.js';

const REPORT_MS = 30_000;

/** Copies what is there, then every change, a transaction for each revision. It only ends by a failure. */
export const makeMirror: Run = async (invocation) => {
  const { args, flags, host } = invocation;
  if (args.length !== 1) throw badArguments('make-mirror takes one destination argument');
  const destinationPrefix = flags.text('dest-prefix');
  await withSession(invocation, async ({ session: source, log }) => {
    await using destination = await Session.open(await destinationSettings(args[0]!, invocation), log);
    if (flags.isOn('no-dest-prefix') && destinationPrefix !== '') {
      throw badArguments('`--dest-prefix` and `--no-dest-prefix` cannot be set at the same time, choose one');
    }
    const prefix = toBytes(flags.text('prefix'));
    const newPrefix = flags.isOn('no-dest-prefix') ? '' : destinationPrefix || flags.text('prefix');
    // 0 is no limit, as for etcdctl.
    const maxOps = flags.number('max-txn-ops') || Number.POSITIVE_INFINITY;
    const mirror = new Mirror(source, destination, prefix, toBytes(newPrefix), maxOps);
    void report(mirror, host);
    const revision = Math.max(flags.number('rev') - 1, 0);
    const from = revision > 0 ? revision : await mirror.copy().catch(exitWith());
    await mirror.follow(from + 1).catch((error: unknown) => {
      exitWith()(
        error instanceof Exit
          ? error
          : new Exit(ExitCode.Error, (error as Error).message, { cause: toCallError(error) }),
      );
    });
  });
};

async function report(mirror: Mirror, { stdout, sleep }: Host): Promise<void> {
  for (;;) {
    await sleep(REPORT_MS);
    stdout.write(`${mirror.count}\n`);
  }
}

async function destinationSettings(endpoint: string, { flags, host }: Invocation): Promise<Settings> {
  const tls = readTls({
    cert: flags.text('dest-cert'),
    key: flags.text('dest-key'),
    ca: flags.text('dest-cacert'),
    isInsecure: flags.isOn('dest-insecure-transport'),
  });
  const ask = (): Promise<string> => host.stdin.askSecret('Destination Password: ');
  const credentials = await readCredentials(flags.text('dest-user'), flags.text('dest-password'), ask);
  return { ...limitsOf(flags), endpoints: [endpoint], tls, credentials };
}
