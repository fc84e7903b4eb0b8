import { decodeText, type Key } from '@kontiki/transfer';
import { detectFormat, type Format, jsonProblem } from '../../../values/formats.js';
import { runJob } from '../../../worker/run-job.js';

export interface SyntaxProblem {
  readonly format: 'json' | 'yaml';
  /** Of the parser. */
  readonly message: string;
}

/**
 * Checks a text in the format that was chosen or, for plain text, in the one that its key is known to have: by its name,
 * or by the value that it replaces.
 * @param yamlProblem  for tests. Default: the job of the worker
 * @returns `undefined` if it is valid, or has no syntax
 */
export async function problemOf(
  text: string,
  chosen: Format,
  key: Key,
  before?: Uint8Array,
  yamlProblem: (text: string) => Promise<string | undefined> = (each) => runJob('yamlProblem', each),
): Promise<SyntaxProblem | undefined> {
  const format =
    chosen !== 'text' ? chosen : /\.json$/i.test(key) ? 'json' : detectFormat(key, before ?? new Uint8Array());
  if (format !== 'json' && format !== 'yaml') return undefined;
  const message = format === 'json' ? jsonProblem(text) : await yamlProblem(text);
  return message === undefined ? undefined : { format, message };
}

/** {@link problemOf} bytes. Those that are no text have no syntax. */
export async function problemOfFile(
  value: Uint8Array,
  key: Key,
  before?: Uint8Array,
): Promise<SyntaxProblem | undefined> {
  const text = decodeText(value);
  return text === undefined ? undefined : problemOf(text, 'text', key, before);
}
