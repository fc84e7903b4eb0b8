import { rpc } from '@kontiki/proto';
import type { Invocation } from '../../command-line/command.js';
import { prefixEnd } from '../../formats/prefix-end.js';
import { toBytes, toText } from '../../formats/text.js';
import type { Host, Output } from '../../process/host.js';
import { Session } from '../../session/session.js';
import { readSettings } from '../with-session.js';

/** For all requests together, unless `--command-timeout` is given. */
const DEFAULT_TIMEOUT_MS = 1000;
const PAGE_KEYS = 200;
const MAX_NAMES = 1000;
const SLASH = 0x2f;

const SILENT: Output = { isTerminal: false, write() {}, writeBytes() {}, async flushed() {} };

/**
 * The keys that begin with a word, up to their next slash. Folders are skipped, not read. If there are too many, the word
 * itself is among them: a shell would otherwise insert what only the first ones have in common.
 *
 * @throws if the cluster cannot be asked
 */
export async function keyNames(word: string, invocation: Invocation): Promise<readonly string[]> {
  const { flags } = invocation;
  // The user is typing: nothing may be printed, and no password be asked for.
  const askSecret = (): Promise<string> => Promise.reject(new Error('no password'));
  const stdin = {
    readAll: async () => new Uint8Array(),
    readLine: async () => undefined,
    readSecret: askSecret,
    askSecret,
  };
  const host: Host = { ...invocation.host, stdin, stdout: SILENT, stderr: SILENT };
  const { settings, log } = await readSettings({ ...invocation, host });
  const timeoutMs = flags.isSet('command-timeout') ? flags.number('command-timeout') : DEFAULT_TIMEOUT_MS;
  await using session = await Session.open(settings, log);
  const prefix = toBytes(word);
  const range = { rangeEnd: prefixEnd(prefix), keysOnly: true, serializable: true, limit: PAGE_KEYS };
  const revision = flags.isSet('rev') ? flags.number('rev') : 0;
  const names = new Set<string>();
  const endMs = host.now() + timeoutMs;
  let key = word === '' ? Uint8Array.of(0) : prefix;
  while (names.size < MAX_NAMES && host.now() < endMs) {
    const { kvs, more } = await session.call(
      rpc.KVDefinition.methods.range,
      { ...range, key, revision },
      { timeoutMs },
    );
    for (const kv of kvs) {
      const slash = kv.key.indexOf(SLASH, prefix.length);
      const name = slash < 0 ? kv.key : kv.key.subarray(0, slash + 1);
      names.add(toText(name));
      key = slash < 0 ? Buffer.concat([name, Uint8Array.of(0)]) : prefixEnd(name);
    }
    if (!more) return [...names];
  }
  return [...new Set([word, ...names])];
}
