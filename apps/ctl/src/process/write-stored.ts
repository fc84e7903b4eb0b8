import { toText } from '../formats/text.js';
import type { Output } from './host.js';

/** Prints a key or a value: as it is for a program, and for a terminal as text, which cannot control it. */
export function writeStored(output: Output, bytes: Uint8Array): void {
  if (output.isTerminal) output.write(toText(bytes));
  else output.writeBytes(bytes);
}
