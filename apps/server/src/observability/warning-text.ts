/*
 * The parts of a log line that may leave the member: short, and without secrets or the data of clients.
 */
import type { LogFields } from '@kontiki/std';

const MAX_FIELDS = 10;
const MAX_LENGTH = 500;
const MAX_ITEMS = 16;
/** `user` is among them because a failed login may have the password in that place. Known names are in `account`. */
const PRIVATE_FIELD = /password|secret|token|authorization|content|value|^(?:key|range-end|user)$/i;
const SECRETS: readonly (readonly [pattern: RegExp, replacement: string])[] = [
  [/-----BEGIN.*/gs, '<hidden>'],
  [/(:\/\/)[^\s/]*@/g, '$1<hidden>@'],
  [/\?[^\s"?=]+=[^\s"]*/g, '?<hidden>'],
  [/\beyJ[\w-]+\.[\w.-]+/g, '<hidden>'],
  [/(\b(?:ETCD|KONTIKI)\w*=).*/gs, '$1<hidden>'],
  [/((?:password|secret|token)[=:])\S+/gi, '$1<hidden>'],
];

export function reportedText(text: string): string {
  let shown = text.slice(0, 4 * MAX_LENGTH);
  for (const [pattern, replacement] of SECRETS) shown = shown.replace(pattern, replacement);
  // A copy, because a slice keeps the whole of a long string in memory.
  return Buffer.from(shown.length > MAX_LENGTH ? `${shown.slice(0, MAX_LENGTH)}...` : shown).toString();
}

/** @param isAboutConfig  whether `key` is a key of the configuration file, and not one of a client */
export function reportedFields(fields: LogFields, isAboutConfig: boolean): Readonly<Record<string, string>> {
  const entries = Object.entries(fields).flatMap(([name, value]) => {
    if (PRIVATE_FIELD.test(name) && !(isAboutConfig && name === 'key')) return [];
    const text = Array.isArray(value) ? value.slice(0, MAX_ITEMS).map(scalarText).join() : scalarText(value);
    return text === '' ? [] : [[name, reportedText(text)] as const];
  });
  return Object.fromEntries(entries.slice(0, MAX_FIELDS));
}

/** Empty for bytes and other objects, which may be stored data. */
function scalarText(value: unknown): string {
  if (value instanceof Error) return value.message;
  if (typeof value === 'bigint') return value.toString(16);
  return ['string', 'number', 'boolean'].includes(typeof value) ? String(value) : '';
}
