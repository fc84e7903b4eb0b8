import { expect, it } from 'vitest';
import { CleanupStack } from './cleanup-stack.js';

it('runs every step once, in reverse order, and gives the first error to all who wait', async () => {
  const stack = new CleanupStack();
  const ran: string[] = [];
  const failing = (name: string) => async (): Promise<never> => {
    ran.push(name);
    throw new Error(name);
  };
  stack.push(failing('lock'));
  stack.runLast(failing('log'));
  stack.push(failing('database'));
  await Promise.all([stack.run(), stack.run()].map((run) => expect(run).rejects.toThrow('database')));
  await stack.run();
  expect(ran).toEqual(['database', 'lock', 'log']);
});

it('keeps the error of a failed start', async () => {
  const stack = new CleanupStack();
  stack.push(() => Promise.reject(new Error('close')));
  await expect(stack.abort(new Error('start'))).rejects.toThrow('start');
});
