/** The rules that a run can break. Mutants and the timeline name them. */
export type Rule =
  // Raft.
  | 'election safety'
  | 'one vote per term'
  | 'log matching'
  | 'leader completeness'
  | 'commit rule'
  | 'state machine safety'
  | 'durable before visible'
  | 'durable after restart'
  // What clients see.
  | 'reference model'
  | 'linearizability'
  | 'at most once'
  | 'watches'
  | 'leases'
  | 'one holder'
  | 'permissions'
  | 'exact restore'
  // The cluster.
  | 'one cluster'
  | 'promotion'
  | 'equal members'
  | 'no crash'
  | 'bounded memory'
  | 'memory policy'
  | 'quota'
  // Recoveries.
  | 'no silent gap'
  | 'no lost write'
  | 'keeps what it has learnt'
  | 'one side serves'
  | 'no stop by a stranger'
  | 'a step ends each refusal'
  // Liveness.
  | 'healthy majority'
  | 'informed watchers'
  | 'common trouble'
  | 'preferred leader'
  | 'name lookups'
  | 'recovery'
  | 'calls end'
  | 'no leak';

export class Violation extends Error {
  override readonly name = 'Violation';
  readonly rule: Rule;

  constructor(rule: Rule, message: string, options?: ErrorOptions) {
    super(message, options);
    this.rule = rule;
  }
}
