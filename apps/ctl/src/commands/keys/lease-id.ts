import { parseInt64 } from '../../formats/go/integer.js';
import { badArguments } from '../../process/exit.js';

/** A lease as it is typed, in hexadecimal. @throws Exit */
export function parseLeaseId(text: string): bigint {
  const parsed = parseInt64(text, 16);
  if ('problem' in parsed) throw badArguments(`bad lease ID arg (${parsed.problem}), expecting ID in Hex`);
  return parsed.value;
}
