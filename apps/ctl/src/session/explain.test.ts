import { expect, it } from 'vitest';
import { Exit, ExitCode } from '../process/exit.js';
import type { Output } from '../process/host.js';
import { CallError } from './call-error.js';
import { errorText } from './explain.js';

const TERMINAL = { name: 'kontikictl', stderr: { isTerminal: true } as Output };

it('the hint follows the failed call, whatever the message says', () => {
  const reworded = new Exit(ExitCode.Error, 'the import has failed', { cause: CallError.of('NoSpace') });
  expect(errorText(reworded, TERMINAL)).toContain('Hint: "kontikictl du"');
  expect(errorText(new Exit(ExitCode.Error, 'cannot open "no leader.json"'), TERMINAL)).not.toContain('Hint');
});
