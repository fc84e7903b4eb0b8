import type { KeyEvent } from '@kontiki/client';
import { type DeepPartial, rpc } from '@kontiki/proto';
import type { Invocation, Run } from '../../command-line/command.js';
import { toBytes } from '../../formats/text.js';
import { badArguments, Exit, ExitCode } from '../../process/exit.js';
import type { Host } from '../../process/host.js';
import { toCallError } from '../../session/call-error.js';
import { pagesOf } from '../../session/pages.js';
import { Session } from '../../session/session.js';
import { limitsOf, readCredentials, readTls, type Settings } from '../../session/settings.js';
import { exitWith, withSession } from '../with-session.js';

const { methods } = rpc.KVDefinition;
const REPORT_MS = 30_000;
type Operation = DeepPartial<rpc.RequestOp>;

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

/** Keys of one cluster that are kept the same in another. */
class Mirror {
  /** Keys and changes written so far. */
  count = 0;
  readonly #source: Session;
  readonly #destination: Session;
  readonly #prefix: Uint8Array;
  readonly #newPrefix: Uint8Array;
  readonly #maxOps: number;

  constructor(source: Session, destination: Session, prefix: Uint8Array, newPrefix: Uint8Array, maxOps: number) {
    this.#source = source;
    this.#destination = destination;
    this.#prefix = prefix;
    this.#newPrefix = newPrefix;
    this.#maxOps = maxOps;
  }

  /** Copies every key as of one revision. @returns that revision */
  async copy(): Promise<number> {
    let revision = 0;
    for await (const page of pagesOf(this.#source, this.#prefix)) {
      revision = page.revision;
      for (const { key, value } of page.kvs) {
        await this.#destination.call(methods.put, { key: this.#renamed(key), value });
        this.count++;
      }
    }
    return revision;
  }

  /** Repeats every change from a revision on. */
  async follow(from: number): Promise<void> {
    const keys = this.#source.client.namespace('', { keys: 'bytes' });
    const target = this.#prefix.length === 0 ? { start: Uint8Array.of(0) } : { prefix: this.#prefix };
    for await (const { events } of keys.watch(target, { from, as: 'bytes' }).batches()) {
      for (let at = 0; at < events.length; at += this.#maxOps) {
        const success = events.slice(at, at + this.#maxOps).map((event) => this.#operation(event));
        await this.#destination.call(methods.txn, { success });
        this.count += success.length;
      }
    }
  }

  #operation(event: KeyEvent<Uint8Array, Uint8Array>): Operation {
    const key = this.#renamed(event.key);
    if (event.type === 'delete') return { request: { $case: 'requestDeleteRange', value: { key } } };
    return { request: { $case: 'requestPut', value: { key, value: event.kv.value } } };
  }

  #renamed(key: Uint8Array): Uint8Array {
    return Buffer.concat([this.#newPrefix, key.subarray(this.#prefix.length)]);
  }
}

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
