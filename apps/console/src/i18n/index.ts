import { MESSAGES } from '@kontiki/transfer';
import { effect, type Signal } from '@preact/signals';
import { preference } from '../preferences.js';
import { en, type TextId } from './en.js';
import { numberText } from './number-text.js';
import { zh } from './zh.js';

export type Language = 'en' | 'zh';

const TEXTS: Readonly<Record<Language, Readonly<Record<TextId, string>>>> = { en: { ...en, ...MESSAGES }, zh };

/** Numbers that are looked up, not counted: they have no separators. */
const POSITIONS: ReadonlySet<string> = new Set(['revision', 'line', 'column']);

const isChinese = /^zh\b/i.test(globalThis.navigator?.language ?? '');
export const language: Signal<Language> = isChinese
  ? preference<Language>('language', 'zh', 'en')
  : preference<Language>('language', 'en', 'zh');

effect(() => {
  if (globalThis.document !== undefined) document.documentElement.lang = language.value;
});

/** For times: that of the browser, which knows the user's clock, if it has the chosen language. */
export function locale(): string {
  const preferred = globalThis.navigator?.language ?? '';
  return preferred.startsWith(language.value) ? preferred : language.value;
}

/** The local time of day, with the date if that was not today: `2027-01-31 14:30:00`, which the time bar accepts. */
export function timeText(date: Date): string {
  const isToday = date.toDateString() === new Date().toDateString();
  // Swedish has the format of ISO 8601.
  return isToday ? date.toLocaleTimeString('sv') : date.toLocaleString('sv');
}

/**
 * A text in the chosen language; for a `count` of 1 that of `<id>.one`, if there is one. Components that call it are
 * rendered again when the language changes.
 */
export function t(id: TextId, values: Readonly<Record<string, string | number>> = {}): string {
  const texts = TEXTS[language.value];
  const one = `${id}.one`;
  return texts[values['count'] === 1 && one in texts ? (one as TextId) : id].replace(
    /\{(\w+)\}/g,
    (placeholder, name: string) => {
      const value = values[name];
      if (typeof value === 'number' && !POSITIONS.has(name)) return numberText(value);
      return value === undefined ? placeholder : String(value);
    },
  );
}
