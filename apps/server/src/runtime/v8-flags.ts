/** Flags of V8 for the two modes of a process. `small` and `fast` revert each other. */
export interface V8Flags {
  /** For little memory. Empty where V8 is left as it is. */
  readonly small: readonly string[];
  /** For speed. */
  readonly fast: readonly string[];
  /** For both, set once. */
  readonly always: readonly string[];
  /** For both, set when the start is complete. */
  readonly serving: readonly string[];
}

export interface NodeRuntime {
  readonly major: number;
  readonly arch: string;
  /** Whether Node was built with V8's compiler Maglev. */
  readonly hasMaglev: boolean;
  /** Those of Node's command line and of `NODE_OPTIONS`. */
  readonly options: string;
}

/** With one of these, the user has chosen compilers or the growth of the heap. */
const OWN_CHOICE = /--(no.?)?(opt\b|turbofan|maglev|sparkplug|jitless|lite.mode|semi.space.growth|heap.growing)/;

export function v8FlagsFor({ major, arch, hasMaglev, options }: NodeRuntime): V8Flags {
  // Young garbage is little work. With the help of threads of lower priority it takes twice as long on a busy machine: the main thread has to
  // wait for the last of them.
  const always = ['--no-parallel-scavenge'];
  // Lets V8 optimize a function after about a sixteenth of the usual number of calls. Otherwise a member that receives one write after the
  // other runs unoptimized code for many seconds, which takes twice the time. A start would only be slower with it. Later versions of Node
  // do not have this setting.
  const serving = major === 20 ? ['--interrupt-budget=4000'] : [];
  // Makes V8 collect type feedback from the first call on. Otherwise it optimizes request handling before it has seen a connection
  // close: the first client that disconnects from a busy member causes a deoptimization, which slows all others down.
  const eagerFeedback = '--no-lazy-feedback-allocation';
  // Other processors do not have all compilers.
  if (OWN_CHOICE.test(options) || (arch !== 'x64' && arch !== 'arm64')) {
    return { always: [...always, eagerFeedback], serving, small: [], fast: [] };
  }
  const compilers = ['sparkplug', ...(hasMaglev ? ['maglev'] : []), 'turbofan'];
  return {
    always,
    serving,
    small: [...compilers.map((name) => `--no-${name}`), '--semi-space-growth-factor=1', '--lazy-feedback-allocation'],
    fast: [...compilers.map((name) => `--${name}`), '--semi-space-growth-factor=2', eagerFeedback],
  };
}
