/*
 * The limit at which the kernel kills a process of a container: `memory.max` of cgroup v2 and `memory.limit_in_bytes`
 * of v1, of the process's group and of every group above it. Other limits kill no process: above `memory.high` the
 * kernel reclaims its pages and throttles it, and above `memory.soft_limit_in_bytes` it only reclaims. `ulimit -v`
 * limits addresses, of which V8 reserves gigabytes that it never uses.
 */

/**
 * @param read  returns the text of a file; `undefined` if it cannot be read
 * @returns infinite if there is no limit
 */
export function containerLimitBytes(read: (path: string) => string | undefined): number {
  const limits = [Number.POSITIVE_INFINITY];
  const mounts = (read('/proc/self/mountinfo') ?? '').split('\n');
  for (const [, controllers = '', group = ''] of (read('/proc/self/cgroup') ?? '').matchAll(/^\d+:([^:]*):(.*)$/gm)) {
    const isV2 = controllers === '';
    if (!isV2 && !controllers.split(',').includes('memory')) continue;
    for (const directory of directoriesOf(group, mounts, isV2)) {
      const own = read(`${directory}/${isV2 ? 'memory.max' : 'memory.limit_in_bytes'}`);
      // v1 also tells the limit of groups that are above the mount.
      const inherited = isV2
        ? undefined
        : /^hierarchical_memory_limit (\d+)/m.exec(read(`${directory}/memory.stat`) ?? '');
      limits.push(...[own, inherited?.[1]].map(Number).filter((bytes) => bytes > 0));
    }
  }
  return Math.min(...limits);
}

/**
 * Returns a function that reads the unreclaimable kernel memory of the innermost cgroup v2 with a limit. In v1, socket
 * buffers do not count against the limit.
 */
export function kernelMemoryMeter(read: (path: string) => string | undefined): () => number {
  const group = /^0::(.*)$/m.exec(read('/proc/self/cgroup') ?? '')?.[1];
  const mounts = (read('/proc/self/mountinfo') ?? '').split('\n');
  const directories = group === undefined ? [] : [...directoriesOf(group, mounts, true)];
  const limited = directories.find((directory) => Number(read(`${directory}/memory.max`)) > 0);
  return () => {
    const stat = (limited && read(`${limited}/memory.stat`)) ?? '';
    const lines = stat.matchAll(/^(?:sock|kernel_stack|pagetables|slab_unreclaimable) (\d+)$/gm);
    return [...lines].reduce((sum, [, bytes]) => sum + Number(bytes), 0);
  };
}

/** The directories of a group and of those above it, in each mount that shows the group. */
function* directoriesOf(group: string, mounts: readonly string[], isV2: boolean): Iterable<string> {
  for (const line of mounts) {
    const [mount = '', fileSystem = ''] = line.split(' - ');
    const [root = '', point = ''] = mount.split(' ').slice(3).map(unescaped);
    const [type, , options = ''] = fileSystem.split(' ');
    if (isV2 ? type !== 'cgroup2' : type !== 'cgroup' || !options.split(',').includes('memory')) continue;
    const [above, names] = [root, group].map((path) => path.split('/').filter(Boolean)) as [string[], string[]];
    if (!above.every((name, i) => name === names[i])) continue;
    for (let end = names.length; end >= above.length; end--) yield [point, ...names.slice(above.length, end)].join('/');
  }
}

/** `mountinfo` writes spaces and backslashes as octal numbers. */
function unescaped(path: string): string {
  return path.replace(/\\([0-7]{3})/g, (_, digits: string) => String.fromCharCode(Number.parseInt(digits, 8)));
}
