import type { Syntax } from './formats.js';
import { lineCounter } from './lines.js';
import { TransferError } from './messages.js';

const EXTENSIONS: readonly (readonly [RegExp, Syntax])[] = [
  [/\.json[cl]?$/i, 'json'],
  [/\.ya?ml$/i, 'yaml'],
  [/\.properties$/i, 'properties'],
  [/\.toml$/i, 'toml'],
  [/(?:^|[/\\])(?:php(?:-\w+)?\.ini(?:-\w+)?|\.user\.ini|php-fpm\.conf)$/i, 'ini-php'],
  // Not every .cnf: OpenSSL has another syntax.
  [/(?:^|[/\\])(?:\.?my|(?:mysql|mariadb)[\w-]*|\d+-(?:server|client))\.cnf$/i, 'ini-mysql'],
  [/(?:^|[/\\])supervisord?\.(?:conf|ini)$/i, 'ini-supervisor'],
  [/(?:^|[/\\])(?:setup\.cfg|(?:tox|mypy|alembic)\.ini)$/i, 'ini-python'],
  [/(?:^|[/\\])grafana\.ini$/i, 'ini-go'],
  [/\.ini$/i, 'ini'],
  [/\.[ct]sv$/i, 'csv'],
  // The last one, because `.env.yaml` is YAML.
  [/\.env$|(?:^|[/\\])\.env\.[^/\\]*$/i, 'env'],
];

/** What the name of a file says about its format. */
export function syntaxOfName(name: string): Syntax | undefined {
  return EXTENSIONS.find(([pattern]) => pattern.test(name))?.[1];
}

export function beginsAsJson(text: string): boolean {
  return /^\s*(?:[[{]|\/\*|\/\/\s)/.test(text);
}

/** Of a line. */
const EXAMINED_LENGTH = 1000;
const FIRST_LINE = /^[ \t]*[^\s#;!].*/m;
const SECTION = /^[ \t]*\[\[?[\p{L}_][^[\]{},\n]{0,200}\]\]?[ \t]*(?:[#;].*)?$/mu;
const ASSIGNMENT = /^[ \t]*(export[ \t]+)?[\p{L}\p{N}_./-]+[ \t]*=/u;
const CSV_HEADER = /^"?(?:key|name)"?[,;\t|] *"?value"?(?:[,;\t|]|$)/i;
/** A name and a value without any of YAML's quotes, brackets and indentation. */
const BARE_PAIR = /^[\p{L}\p{N}_./-]{1,200}:[ \t]+[^\s"'[{|>&*!#]/u;
/** A comment for YAML and text for Java; text for YAML and an escape for Java. */
const READ_DIFFERENTLY = /[ \t]#|\\/;

/**
 * Checks a text whose format neither its name nor the user has told. Such a text is read only as JSON or YAML.
 *
 * @throws TransferError with the formats that it can have
 */
export function checkUnnamed(text: string): void {
  const first = FIRST_LINE.exec(text);
  if (first === null) return;
  const start = first[0].slice(0, EXAMINED_LENGTH);
  const ambiguous = (formats: string, offset: number = first.index): TransferError =>
    new TransferError('transfer.ambiguous', { line: lineCounter(text)(offset), formats });
  if (SECTION.test(start)) throw ambiguous('toml, ini');
  if (CSV_HEADER.test(start)) throw new TransferError('transfer.unnamed', { format: 'csv' });
  const assignment = ASSIGNMENT.exec(start);
  if (assignment !== null) {
    const yaml = /:(?: |$)/.test(start) ? ', yaml' : '';
    if (assignment[1] !== undefined) throw new TransferError('transfer.unnamed', { format: 'env' });
    throw ambiguous(`${SECTION.test(text) ? '' : 'env, properties, '}toml, ini${yaml}`);
  }
  let differs: number | undefined;
  for (const { 0: line, index } of text.matchAll(/^[ \t]*[^\s#].*/gm)) {
    if (!BARE_PAIR.test(line)) return;
    if (READ_DIFFERENTLY.test(line)) differs ??= index;
  }
  if (differs !== undefined) throw ambiguous('yaml, properties', differs);
}
