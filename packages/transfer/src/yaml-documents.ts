import type * as Yaml from 'yaml';
import { MAX_DEPTH, maxYamlTokens } from './limits.js';
import { INVISIBLE, invisibleError, lineCounter } from './lines.js';
import { TransferError } from './messages.js';

/** For YAML such a space is a letter, so an indentation would be part of a name, or a name and its value one text. */
const MISPLACED_SPACE = new RegExp(`^[ -]*${INVISIBLE}|:${INVISIBLE}`);

/** The error for a line or a text without quotes in which another character stands for a space; else `undefined`. */
export function spaceError(text: string, line: number): TransferError | undefined {
  const [found] = MISPLACED_SPACE.exec(text) ?? [];
  if (found === undefined) return undefined;
  return found.endsWith('\xa0') ? new TransferError('transfer.noBreakSpace', { line }) : invisibleError(found, line);
}

/**
 * Parses the documents of a text one by one, and stops at the first mistake and at the first level too deep.
 *
 * @param lines  is told where the lines begin
 * @throws TransferError
 */
export function* documentsOf(
  yaml: typeof Yaml,
  text: string,
  lines: Yaml.LineCounter,
): Generator<Yaml.Document.Parsed> {
  checkLimits(yaml, text);
  let first: TransferError | undefined;
  const fail = (offset: number, reason: string): never => {
    const { line } = lines.linePos(offset);
    first ??= spaceError(text.split('\n', line).at(-1)!, line) ?? new TransferError('transfer.yaml', { line, reason });
    throw first;
  };
  // The check for repeated names compares each name with all others.
  const composer = new yaml.Composer({ schema: 'failsafe', uniqueKeys: false, merge: false });
  // The composer would collect an Error with a stack trace for each mistake, and there can be one in each byte.
  Object.assign(composer, {
    onError(source: number | [number] | { offset: number }, _code: string, reason: string, isWarning?: boolean): void {
      if (!isWarning)
        fail(typeof source === 'number' ? source : 'offset' in source ? source.offset : source[0], reason);
    },
  });
  function* tokens(): Generator<Yaml.CST.Token> {
    const parser = new yaml.Parser(lines.addNewLine);
    lines.addNewLine(0);
    for (const lexeme of new yaml.Lexer().lex(text)) {
      for (const token of parser.next(lexeme)) yield token.type === 'error' ? fail(token.offset, token.message) : token;
      // Beside the maps and lists it has the document and a scalar.
      if (parser.stack.length > MAX_DEPTH + 3)
        throw new TransferError('transfer.deep', { line: lines.linePos(parser.offset).line, max: MAX_DEPTH });
    }
    yield* parser.end();
  }
  for (const document of composer.compose(tokens())) {
    for (const { pos, message } of document.errors) fail(pos[0], message);
    yield document;
  }
}

/** Counts without building anything: the parser needs hundreds of bytes for each token, and a token can be one character. */
function checkLimits(yaml: typeof Yaml, text: string): void {
  let [tokens, brackets, indicators, offset] = [0, 0, 0, 0];
  let isScalar = false;
  for (const lexeme of new yaml.Lexer().lex(text)) {
    const type: string | null = isScalar ? 'text' : yaml.CST.tokenType(lexeme);
    isScalar = type === 'scalar';
    // The lexer's own marks are not in the text.
    if (isScalar || type === 'doc-mode' || type === 'flow-error-end') continue;
    if (type === 'newline') indicators = 0;
    else if (type === 'flow-seq-end' || type === 'flow-map-end') brackets--;
    else if (type === 'flow-seq-start' || type === 'flow-map-start') brackets++;
    else if (brackets === 0 && type?.endsWith('-ind')) indicators++;
    if (brackets + indicators > MAX_DEPTH + 1)
      throw new TransferError('transfer.deep', { line: lineCounter(text)(offset), max: MAX_DEPTH });
    if (++tokens > maxYamlTokens(offset))
      throw new TransferError('transfer.dense', { line: lineCounter(text)(offset) });
    offset += lexeme.length;
  }
}
