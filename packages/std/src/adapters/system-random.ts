import { randomBytes, randomInt } from 'node:crypto';
import type { Random } from '../ports/random.js';

/** Random numbers of the operating system. */
export const systemRandom: Random = {
  int: (below: number) => randomInt(below),
  bits64: () => randomBytes(8).readBigUInt64BE(),
};
