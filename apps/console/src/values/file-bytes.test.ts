import { expect, it } from 'vitest';
import { bytesOfFile } from './file-bytes.js';

it('asks for a file again that the browser no longer reads', async () => {
  const file = new Blob(['a']);
  expect(await bytesOfFile(file)).toEqual(Uint8Array.of(97));
  file.arrayBuffer = () => Promise.reject(new DOMException('permission problems', 'NotReadableError'));
  await expect(bytesOfFile(file)).rejects.toThrow('choose it again');
});
