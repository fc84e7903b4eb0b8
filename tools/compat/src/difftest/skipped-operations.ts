import type { Operation, Txn, TxnOperation } from './operation.js';
import { TEST_ADMIN } from './tokens.js';

/**
 * Operations that are skipped because etcd would behave differently, after which the states of the servers would
 * differ.
 */
export class SkippedOperations {
  /** Whether the alarm was raised in this run, even if it was disarmed since. */
  #noSpace = false;
  /** The ends of granted permissions, by role and key. */
  readonly #granted = new Map<string, Set<string>>();

  /** To be called once for each operation, in order. */
  has(operation: Operation): boolean {
    if (operation.kind === 'alarm' && operation.alarm === 1 && operation.action === 1) this.#noSpace = true;
    // Whether permissions cover an empty range depends on the other permissions, and is random in etcd.
    if (operation.by !== undefined && operation.by !== TEST_ADMIN && holdsNoKey(operation)) return true;
    // etcd removes the user's password, and Kontiki refuses the request.
    if (operation.kind === 'changePassword') return operation.password === '';
    // etcd crashes if that branch runs, so Kontiki refuses the transaction.
    if (operation.kind === 'txn' && deletesAndCopies(operation)) return true;
    // etcd 3.5 does not count puts of nested transactions against the quota: without space it accepts what 3.6 rejects.
    if (operation.kind === 'txn') return this.#noSpace && putsOnlyNested(operation);
    return operation.kind === 'grantPermission' && this.#isGrantedBesideOthers(operation);
  }

  /**
   * etcd searches a permission with the same key and end only at the position of the first one with this key: it
   * duplicates others, which Kontiki replaces.
   */
  #isGrantedBesideOthers({ role, key, end }: Operation & { readonly kind: 'grantPermission' }): boolean {
    const from = JSON.stringify([role, key]);
    const ends = this.#granted.get(from) ?? new Set();
    if (ends.size > 1 && ends.has(end)) return true;
    this.#granted.set(from, ends.add(end));
    return false;
  }
}

/** Whether an operation contains an empty or reversed range, also in nested transactions. */
function holdsNoKey(part: unknown): boolean {
  if (typeof part !== 'object' || part === null) return false;
  const { key, end } = part as { readonly key?: unknown; readonly end?: unknown };
  if (typeof key === 'string' && typeof end === 'string' && end > '\0' && end <= key) return true;
  return Object.values(part).some(holdsNoKey);
}

/** Whether a transaction deletes all keys from some key on, and has a put that needs the previous state of such a key. */
function deletesAndCopies(txn: Txn): boolean {
  const all = operationsOf(txn);
  const starts = all.flatMap((each) => (each.kind === 'delete' && each.end === '\0' ? [each.key] : []));
  return all.some(
    (each) => each.kind === 'put' && (each.ignoreValue || each.ignoreLease) && starts.some((key) => key <= each.key),
  );
}

function operationsOf({ success, failure }: Txn): readonly TxnOperation[] {
  return [...success, ...failure].flatMap((each) => (each.kind === 'txn' ? operationsOf(each) : [each]));
}

function putsOnlyNested(txn: Txn): boolean {
  const operations = [...txn.success, ...txn.failure];
  const putsHere = operations.some(
    ({ kind, ...rest }) => kind === 'put' || (kind === 'many' && 'of' in rest && rest.of === 'put'),
  );
  return !putsHere && operations.some((inner) => inner.kind === 'txn' && putsAnywhere(inner));
}

function putsAnywhere(txn: Txn): boolean {
  return [...txn.success, ...txn.failure].some(
    (inner) => inner.kind === 'put' || inner.kind === 'many' || (inner.kind === 'txn' && putsAnywhere(inner)),
  );
}
