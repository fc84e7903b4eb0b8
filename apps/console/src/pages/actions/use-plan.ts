import type { ActionOptions } from '@kontiki/transfer';
import { useEffect, useMemo, useState } from 'preact/hooks';
import { GatewayError } from '../../api/gateway.js';
import type { Progress } from '../../session/actions.js';
import { useSession } from '../../session/session.js';

/** At most one of them is defined. */
export interface Planning<Result> {
  readonly result?: Result;
  readonly error?: Error;
  readonly progress?: Progress;
}

const STARTING: Progress = { phase: 'comparing', done: 0, total: 0 };

/**
 * Plans an action for the fields of a dialog. The result is only ever that of the present inputs: it is gone in the
 * very frame in which one of them changes, so what can be confirmed is what is shown.
 *
 * @param plan     `undefined` while there is nothing to plan
 * @param delayMs  without a change of the inputs, before it begins
 */
export function usePlan<Result>(
  plan: ((options: Required<ActionOptions>) => Promise<Result>) | undefined,
  inputs: readonly unknown[],
  delayMs = 0,
): Planning<Result> {
  const session = useSession();
  const attempt = useMemo(() => new AbortController(), [...inputs]);
  const [state, setState] = useState<Planning<Result> & { readonly attempt?: AbortController }>({});
  useEffect(() => {
    if (plan === undefined) return;
    const { signal } = attempt;
    const set = (next: Planning<Result>): void => void (signal.aborted || setState({ ...next, attempt }));
    const timer = setTimeout(async () => {
      try {
        set({
          result: await plan({ signal, onProgress: (phase, done, total) => set({ progress: { phase, done, total } }) }),
        });
      } catch (error) {
        if (error instanceof GatewayError) session.report(error);
        set({ error: error as Error });
      }
    }, delayMs);
    return () => {
      clearTimeout(timer);
      attempt.abort();
    };
  }, [attempt]);
  return plan === undefined ? {} : state.attempt === attempt ? state : { progress: STARTING };
}
