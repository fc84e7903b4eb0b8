import { expect, it } from 'vitest';
import { DirectoryLockedError } from './file-system.js';

it('the error names the directory and the holder of the lock', () => {
  const error = new DirectoryLockedError('data/member', 'process 7');
  expect(error).toMatchObject({ name: 'DirectoryLockedError', directory: 'data/member', holder: 'process 7' });
  expect(error.message).toBe('data/member is in use by process 7');
});
