/* Which values the console and `kontikictl` hide in lists and plans. */
import { fromUtf8, type Key } from './bytes.js';

/** These count also within a word, as in `PGPASSWORD`. */
const SECRET_PARTS =
  /pass ?w(?:or)?d(?! ?less\b)|pass ?phrase|secret(?!ar)|credential|token(?!i[sz])|conn(?:ection)? ?str(?:ing)?\b|密码|密钥|私钥|口令|令牌|凭[证据]/;
const SECRET_WORDS =
  /\b(?:(?:db|require|(?<!proxy ))pass(?! (?:host|through)\b)|pwd?|creds?|dsn|jwt|psk|authorization|keystore|kubeconfig|id (?:rsa|ecdsa|ed))\b|\bauth$/;
/** `key` alone is too common in a store of keys. */
const SECRET_KEYS =
  /\b(?:api|app|access|account|auth|client|crypto|encryption|hmac|licen[cs]e|master|priv|private|server|session|shared|sign|signing|ssh|ssl|tls) ?keys?\b/;
/** A name such as `stripe_key` or `stripeKey`, unless its first word is known to mean another kind of key. */
const SERVICE_KEYS = /(?<![a-z])(?!(?:my|test|public|pub|cache|sort|primary|foreign|partition|routing) )[a-z]+ key$/;
const KEY_FILES = /\.(?:key|pem|p12|pfx|jks)$/i;

/** The names in JSON, YAML, `.env`, XML and the like. It looks back from each mark, since a test for a letter is slow. */
const FIELD_NAMES = /[:=>](?<=([\p{L}\p{N}_.-]+)(\\?["']?(?:\s*[:=]|>)))/gu;
/** Kubernetes names a secret in the value of another field: `name: DB_PASSWORD`, `kind: Secret`. */
const NAMING_FIELDS = /\b(?:name|kind)["']?\s*[:=]\s*["']?([\p{L}\p{N}_.-]+)/gu;
/** What follows the name of a field that is empty or a switch. */
const NO_VALUE = /^\\?["']?\s*[:=]\s*(?:\{\}|\[\]|""|true|false|null)\s*(?:[,}]|$)/;
/** A field such as `key-auth` with an object configures a plugin. Only a `key` in it is a secret by itself. */
const PLUGIN_OPTIONS = /^[-_]auth["']?\s*:\s*\{(?!(?:[^{}]|\{[^{}]*\})*?\bkey["']?\s*:)/;
/** The value of a field is judged by so many characters. */
const MAX_VALUE_LENGTH = 1000;
/** In JSON, the slashes of a URL may be escaped. Go's connection strings for MySQL have no scheme. */
const CREDENTIALS = /:(?:\\?\/){2}[^\s/:@[]*:[^\s/@]+(?:@|…$)|@(?:tcp|unix)\(|PRIVATE KEY-----/;
/** A URL does not go on after the end of its string, and a list of hosts with ports is not a password. */
const URL_ENDS = /(?<=["'])(?=[,}\]])|(?<=:\d{2,5})(?=,[\w.-]+:\d)/g;

/** Whether a part of a key's name suggests a password, a token or a private key. */
export function isSecretName(key: Key): boolean {
  return hasSecretWord(fromUtf8(key) ?? key);
}

/** Whether a part of a value has a field with such a name, a URL with a password, or a private key. */
export function containsSecret(excerpt: string): boolean {
  const names = new Set<string>();
  for (const { 1: name = '', 2: mark = '', index: markIndex } of excerpt.matchAll(FIELD_NAMES)) {
    const end = markIndex + 1 - mark.length;
    const index = end - name.length;
    const isEmpty = NO_VALUE.test(excerpt.slice(end, end + MAX_VALUE_LENGTH));
    if (!isEmpty && !PLUGIN_OPTIONS.test(excerpt.slice(Math.max(end - '-auth'.length, index), end + MAX_VALUE_LENGTH)))
      names.add(name);
  }
  for (const [, name] of excerpt.matchAll(NAMING_FIELDS)) names.add(name!);
  const hasCredentials = CREDENTIALS.test(excerpt) && CREDENTIALS.test(excerpt.replace(URL_ENDS, ' '));
  return hasCredentials || [...names].some(hasSecretWord);
}

function hasSecretWord(name: string): boolean {
  const words = name
    .replace(/(?<=[a-z])(?=[A-Z])/g, ' ')
    .replace(/\P{L}+/gu, ' ')
    .toLowerCase()
    .trim();
  const isServiceKey = SERVICE_KEYS.test(words) && !/\/key$/i.test(name);
  return (
    isServiceKey ||
    KEY_FILES.test(name) ||
    [SECRET_PARTS, SECRET_WORDS, SECRET_KEYS].some((pattern) => pattern.test(words))
  );
}
