import { parseDuration } from '@kontiki/std';

/** Parses Go's duration syntax, and also leading days of 24 hours: `7d`, `1d12h`. @returns milliseconds */
export function parseLongDuration(text: string): number | undefined {
  return parseDuration(text.replace(/^(\d+(?:\.\d+)?)d/, (_, days: string) => `${Number(days) * 24}h`));
}
