import { expect, it } from 'vitest';
import { pemBlocks } from './pem.js';

it('rejects a file of blocks without an end, without searching all the rest for each', () => {
  expect(() => pemBlocks('-----BEGIN CERTIFICATE-----\n'.repeat(500_000))).toThrow('is truncated');
});
