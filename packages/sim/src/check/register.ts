import type { Operation } from '../history.js';
import type { Model } from './linearizable.js';

/** An operation on a register. Values should be unique in a history, so that each read identifies a write. */
export type RegisterInput =
  | { readonly kind: 'get'; readonly key: string }
  | { readonly kind: 'put'; readonly key: string; readonly value: string }
  /** Writes `value` if the register contains `expected`; undefined stands for an empty register. */
  | { readonly kind: 'cas'; readonly key: string; readonly expected: string | undefined; readonly value: string };

export type RegisterOutput =
  | { readonly kind: 'got'; readonly value: string | undefined }
  | { readonly kind: 'done' }
  /** The comparison failed; `value` is the actual content. */
  | { readonly kind: 'held'; readonly value: string | undefined };

/** Independent registers, one per key, initially empty. */
export const registerModel: Model<RegisterInput, RegisterOutput, string | undefined> = {
  initial: undefined,
  step(state, input, output) {
    switch (input.kind) {
      case 'get':
        return output === undefined || (output.kind === 'got' && output.value === state) ? { state } : undefined;
      case 'put':
        return output === undefined || output.kind === 'done' ? { state: input.value } : undefined;
      case 'cas': {
        const holds = state === input.expected;
        if (output === undefined) return { state: holds ? input.value : state };
        if (output.kind === 'done') return holds ? { state: input.value } : undefined;
        return output.kind === 'held' && !holds && output.value === state ? { state } : undefined;
      }
    }
  },
  print: (state) => (state === undefined ? '-' : `=${state}`),
  keyOf: ({ key }) => key,
  /**
   * Removes reads with unknown outcome, and writes with unknown outcome whose value no other operation has observed: every
   * output contains the value it depends on, so such a write has no effect on the check.
   */
  prune(operations) {
    const observed = new Set<string>();
    const isUnknown = ({ returnedAt }: Operation<RegisterInput, RegisterOutput>): boolean =>
      returnedAt === Number.POSITIVE_INFINITY;
    const addObserved = ({ input, output }: Operation<RegisterInput, RegisterOutput>): void => {
      if (input.kind === 'cas' && input.expected !== undefined) observed.add(input.expected);
      if (output !== undefined && output.kind !== 'done' && output.value !== undefined) observed.add(output.value);
    };
    const kept = new Set(operations.filter((operation) => !isUnknown(operation)));
    for (const operation of kept) addObserved(operation);
    const open = new Set(operations.filter((operation) => isUnknown(operation) && operation.input.kind !== 'get'));
    // An operation that is kept may have observed the value of another: repeat until nothing changes.
    for (let size = -1; size !== kept.size;) {
      size = kept.size;
      for (const operation of open) {
        if (operation.input.kind === 'get' || !observed.has(operation.input.value)) continue;
        open.delete(operation);
        kept.add(operation);
        addObserved(operation);
      }
    }
    return operations.filter((operation) => kept.has(operation));
  },
};
