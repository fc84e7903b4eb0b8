import { NOSPACE } from '@kontiki/cluster';
import type { Parts } from '../member-parts.js';
import { ADMISSION, stateOf } from '../memory/states.js';

/** Whether the member delays all requests for keys, or refuses updates, until reads of old revisions have ended. */
export function isMemberBlocked({ installer, alarms, memory }: Parts<'installer' | 'alarms' | 'memory'>): boolean {
  if (installer.waitsForReads || alarms.has(NOSPACE)) return true;
  // Only the estimate shows that the history is the cause.
  return memory !== undefined && !ADMISSION.update.includes(stateOf(memory.stored, false));
}
