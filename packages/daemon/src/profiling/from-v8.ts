import type { HeapProfiler, Profiler } from 'node:inspector';
import type { CallFrame, Profile, StackSample } from './pprof.js';

/** Not a function: the top of all stacks, and time in which the process slept. */
const ROOT = '(root)';
const IDLE = '(idle)';

export function fromCpuProfile({
  nodes,
  samples = [],
  timeDeltas = [],
  startTime,
  endTime,
}: Profiler.Profile): Profile {
  const totals = new Map<number, { count: number; micros: number }>();
  for (const [i, id] of samples.entries()) {
    const total = totals.getOrInsert(id, { count: 0, micros: 0 });
    total.count++;
    // A delta is the time since the sample before it.
    total.micros += Math.max(0, timeDeltas[i + 1] ?? 0);
  }
  const parents = new Map(nodes.flatMap((node) => (node.children ?? []).map((child) => [child, node] as const)));
  const stacks: StackSample[] = [];
  for (const node of nodes) {
    const total = totals.get(node.id);
    if (total === undefined || node.callFrame.functionName === IDLE) continue;
    const stack: CallFrame[] = [];
    for (let at: typeof node | undefined = node; at !== undefined; at = parents.get(at.id)) {
      if (at.callFrame.functionName !== ROOT) stack.push(at.callFrame);
    }
    stacks.push({ stack, values: [total.count, total.micros * 1000] });
  }
  return {
    valueTypes: ['samples/count', 'cpu/nanoseconds'],
    samples: stacks,
    durationMs: (endTime - startTime) / 1000,
  };
}

/** Memory in use, by the functions that allocated it. */
export function fromHeapProfile({ head }: HeapProfiler.SamplingHeapProfile): Profile {
  const samples: StackSample[] = [];
  const visit = (node: HeapProfiler.SamplingHeapProfileNode, callers: readonly CallFrame[]): void => {
    const stack = node.callFrame.functionName === ROOT ? callers : [node.callFrame, ...callers];
    if (node.selfSize > 0) samples.push({ stack, values: [node.selfSize] });
    for (const child of node.children) visit(child, stack);
  };
  visit(head, []);
  return { valueTypes: ['inuse_space/bytes'], samples, durationMs: 0 };
}
