import { type Format, jsonProblem } from '../../values/formats.js';

/** @returns why a text is not valid in its format; `undefined` if it is */
export async function problemOf(text: string, format: Format): Promise<string | undefined> {
  if (format === 'json') return jsonProblem(text);
  if (format !== 'yaml') return undefined;
  const { parseAllDocuments } = await import('yaml');
  const documents = parseAllDocuments(text);
  if ('empty' in documents) return undefined;
  return documents.flatMap(({ errors }) => errors)[0]?.message;
}
