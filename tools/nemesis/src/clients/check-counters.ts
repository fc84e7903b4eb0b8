import type { Violation } from '../check/index.js';
import type { Addition, ClientsEvidence } from './evidence.js';

/** Each change of a counter is one increment, and each acknowledged increment is one change, to the returned sum. */
export function checkCounters({ base, log, additions }: ClientsEvidence): Violation[] {
  const violations: Violation[] = [];
  const sums = new Map<string, number>();
  const steps = new Map<string, number>();
  const open = new Map(additions.map((addition) => [nameOf(addition), addition]));
  const counters = new Set(additions.map(({ counter }) => counter));
  for (const counter of counters) sums.set(counter, Number(base.entries.get(counter)?.value ?? 0));
  for (const { revision, changes } of log) {
    for (const change of changes) {
      if (!counters.has(change.key)) continue;
      const before = sums.get(change.key)!;
      const sum = change.type === 'put' ? Number(change.entry.value) : 0;
      sums.set(change.key, sum);
      const step = nameOf({ counter: change.key, by: sum - before });
      const addition = open.get(step);
      if (addition === undefined || addition.outcome.kind === 'refused' || steps.has(step)) {
        const why = steps.has(step) ? 'was added before' : (addition?.outcome.kind ?? 'nobody has added that');
        violations.push({ rule: 'counter', text: `${step} at ${revision}: ${why}` });
      }
      steps.set(step, sum);
    }
  }
  for (const addition of additions) {
    const { outcome } = addition;
    const sum = steps.get(nameOf(addition));
    if (outcome.kind !== 'acked' || sum === outcome.sum) continue;
    violations.push({ rule: 'counter', text: `${nameOf(addition)} was told ${outcome.sum}, and made ${sum}` });
  }
  return violations;
}

function nameOf({ counter, by }: Pick<Addition, 'counter' | 'by'>): string {
  return `${counter} + ${by}`;
}
