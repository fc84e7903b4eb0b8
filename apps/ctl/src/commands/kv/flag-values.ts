import type { Store } from '@kontiki/transfer';
import type { Flags } from '../../command-line/flag.js';
import { storeOf } from '../../keys/session-store.js';
import { ON_CONFLICT, type OnConflict } from '../../keys/write-plan.js';
import { badArguments } from '../../process/exit.js';
import type { Connected } from '../with-session.js';

/** @throws Exit */
export function onConflictOf(flags: Flags, skipsExisting = false): OnConflict {
  const choice = ON_CONFLICT.find((each) => each === (flags.text('on-conflict') || (skipsExisting ? 'skip' : 'stop')));
  if (choice === undefined) throw badArguments(`--on-conflict is one of ${ON_CONFLICT.join(', ')}`);
  if (skipsExisting && choice === 'overwrite')
    throw badArguments('--skip-existing never overwrites a key: leave out either it or --on-conflict=overwrite');
  return choice;
}

export function connectedStore({ session, limited }: Connected, flags: Flags): Store {
  return storeOf(session, { limited, maxRequestBytes: flags.number('max-request-bytes') });
}
