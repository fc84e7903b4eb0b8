/** Keys as branches of a tree: each slash ends a name. */
export class KeyTree {
  readonly #root: Branch = { count: 0, branches: new Map() };

  add(key: string): void {
    let branch = this.#root;
    branch.count++;
    for (const name of key.match(/[^/]*\/|[^/]+$/g) ?? []) {
      const next: Branch = branch.branches.getOrInsertComputed(name, () => ({ count: 0, branches: new Map() }));
      next.count++;
      branch = next;
    }
  }

  /**
   * A line for each branch with the number of its keys, and for each key. Branches with nothing beside them share a line.
   *
   * @param depth  levels to show
   */
  *lines(depth: number): Generator<string, void, undefined> {
    yield* linesOf(this.#root, '', depth);
  }
}

interface Branch {
  count: number;
  readonly branches: Map<string, Branch>;
}

function* linesOf({ branches }: Branch, indent: string, depth: number): Generator<string, void, undefined> {
  if (depth <= 0) return;
  for (const [first, start] of branches) {
    let name = first;
    let branch = start;
    for (let only = onlyBranch(branch); only !== undefined; only = onlyBranch(branch)) {
      name += only[0];
      branch = only[1];
    }
    yield branch.branches.size === 0 ? `${indent}${name}` : `${indent}${name}  (${branch.count})`;
    yield* linesOf(branch, `${indent}  `, depth - 1);
  }
}

/** The one below, unless a key ends here. */
function onlyBranch({ count, branches }: Branch): readonly [string, Branch] | undefined {
  const [only] = branches;
  return branches.size === 1 && only![1].count === count ? only : undefined;
}
