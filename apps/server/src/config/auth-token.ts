import { JWT_ALGORITHMS } from '@kontiki/auth/node';
import { type Parsed, parseLongDuration } from '@kontiki/daemon/flags';
import type { Warning } from '@kontiki/daemon/settings';
import type { JwtOptions } from './options.js';

const DEFAULT_TTL_MS = 300_000;
const MS = 1000;
const JWT_OPTIONS: readonly string[] = ['sign-method', 'pub-key', 'priv-key', 'ttl'];

/** Parses `--auth-token`. The value is `undefined` for simple tokens. */
export function authToken(text: string): Parsed<JwtOptions | undefined> {
  const [kind, ...given] = text.split(',');
  const invalid = (why: string): Parsed<never> => ({ problem: `--auth-token "${text}": ${why}` });
  if (kind !== '' && kind !== 'simple' && kind !== 'jwt') return invalid('expected simple or jwt');
  const options = new Map<string, string>();
  for (const pair of given) {
    const cut = pair.indexOf('=');
    const name = pair.slice(0, cut);
    if (cut < 0) return invalid(`expected name=value, not "${pair}"`);
    if (options.has(name)) return invalid(`${name} is given twice`);
    options.set(name, pair.slice(cut + 1));
  }
  if (kind !== 'jwt') return { value: undefined };
  const algorithm = JWT_ALGORITHMS.find((each) => each === options.get('sign-method'));
  if (algorithm === undefined) return invalid(`sign-method must be one of ${JWT_ALGORITHMS.join(', ')}`);
  const [publicKeyFile, privateKeyFile] = [options.get('pub-key') || undefined, options.get('priv-key') || undefined];
  if (privateKeyFile === undefined && (algorithm.startsWith('HS') || publicKeyFile === undefined)) {
    return invalid(
      algorithm.startsWith('HS') ? `${algorithm} needs priv-key` : 'one of pub-key and priv-key is needed',
    );
  }
  const ttl = options.get('ttl') ?? '';
  const ttlMs = ttl === '' ? DEFAULT_TTL_MS : parseLongDuration(ttl);
  if (ttlMs === undefined || ttlMs < MS) return invalid('ttl must be a duration of a second or more, such as 5m');
  return { value: { algorithm, publicKeyFile, privateKeyFile, ttlSeconds: Math.floor(ttlMs / MS) } };
}

/** Warns of the options of a valid `--auth-token` that are ignored, as in etcd. */
export function authTokenWarnings(text: string): readonly Warning[] {
  const [kind, ...given] = text.split(',');
  const names = given.map((pair) => pair.slice(0, pair.indexOf('=')));
  const ignored = names.filter((name) => kind !== 'jwt' || !JWT_OPTIONS.includes(name));
  return ignored.length === 0 ? [] : [{ message: 'ignoring unknown options of --auth-token', fields: { ignored } }];
}
