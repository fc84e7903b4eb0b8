/** Sibling nodes, and what their parent passes on to them. */
export interface TreeLevel<Node, Context = undefined> {
  readonly nodes: readonly Node[];
  readonly context: Context;
}

/**
 * Visits nodes depth first, each before its children. It does not recurse, so no depth overflows the call stack.
 * @param visit  returns the children of the node; `undefined` for a leaf
 */
export function walkTree<Node, Context>(
  roots: TreeLevel<Node, Context>,
  visit: (node: Node, context: Context) => TreeLevel<Node, Context> | undefined,
): void {
  let outer: (readonly [level: TreeLevel<Node, Context>, next: number])[] | undefined;
  for (let level = roots, next = 0; ;) {
    if (next < level.nodes.length) {
      const children = visit(level.nodes[next++]!, level.context);
      if (children === undefined) continue;
      (outer ??= []).push([level, next]);
      level = children;
      next = 0;
    } else if (outer === undefined || outer.length === 0) return;
    else [level, next] = outer.pop()!;
  }
}
