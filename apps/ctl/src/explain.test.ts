import { expect, it } from 'vitest';
import { Exit, ExitCode } from './exit.js';
import { errorText } from './explain.js';
import type { Output } from './host.js';
import { CallError } from './session/call-error.js';

const TERMINAL = { name: 'kontikictl', stderr: { isTerminal: true } as Output };

it('the hint follows the failed call, whatever the message says', () => {
  const reworded = new Exit(ExitCode.Error, 'the import has failed', { cause: CallError.of('NoSpace') });
  expect(errorText(reworded, TERMINAL)).toContain('Hint: "kontikictl du"');
  expect(errorText(new Exit(ExitCode.Error, 'cannot open "no leader.json"'), TERMINAL)).not.toContain('Hint');
});
