import type { Clock } from '@kontiki/std';
import type { ServerOptions } from '../../config/options.js';
import type { Trouble } from '../../observability/trouble.js';
import type { MemberDependencies } from './dependencies.js';

/** What every phase of a member's start receives. */
export interface StartContext {
  readonly options: ServerOptions;
  readonly dependencies: MemberDependencies;
  readonly trouble: Trouble;
  /** For the checks that even an idle member makes every second or more often: see `withSharedTicks`. */
  readonly sharedClock: Clock;
  /** Registers a step that undoes the phase. They run in reverse order, when the member stops or a later phase fails. */
  readonly onStop: (step: () => Promise<void>) => void;
  /** Reports an error that no caller receives. It stops the member, except corrupt data, which becomes its trouble. */
  readonly fail: (error: unknown) => void;
}
