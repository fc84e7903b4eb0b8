import { MAX_DEPTH } from './limits.js';
import { TransferError } from './messages.js';

export function profilesIn(expression: string): readonly string[] {
  return expression.match(/[^\s!&|()]+/g) ?? [];
}

/** Evaluates a profile expression of Spring, such as `prod & !(eu | us)`. @throws TransferError if it is malformed */
export function matchesProfiles(expression: string, active: ReadonlySet<string>, line: number): boolean {
  const tokens = expression.match(/[!&|()]|[^\s!&|()]+/g) ?? [];
  const malformed = (): TransferError => new TransferError('transfer.shape', { line, expected: 'a & (b | !c)' });
  let at = 0;
  function operand(depth: number): boolean {
    const token = tokens[at++];
    if (token === undefined || /^[&|)]|\$\{/.test(token) || depth > MAX_DEPTH) throw malformed();
    if (token === '!') return !operand(depth + 1);
    return token === '(' ? sequence(depth + 1, ')') : active.has(token);
  }
  // Spring does not allow & and | to be mixed without parentheses.
  function sequence(depth: number, end: string | undefined): boolean {
    const results = [operand(depth)];
    const operator = tokens[at] === '&' ? '&' : '|';
    while (tokens[at] === operator) {
      at++;
      results.push(operand(depth));
    }
    if (tokens[at++] !== end) throw malformed();
    return operator === '&' ? !results.includes(false) : results.includes(true);
  }
  return sequence(0, undefined);
}
