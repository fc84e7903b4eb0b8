const HIDDEN = '<hidden>';

/** The command line for pages that need no login: without the password and the token of the discovery service. */
export function shownCommandLine(argv: readonly string[]): readonly string[] {
  return argv.map((argument, i) => {
    const [, flag, name] = /^(--?discovery-(password|token|user)=)/.exec(argument) ?? [];
    if (flag !== undefined) return flag + hide(name!, argument.slice(flag.length));
    const [, previous] = /^--?discovery-(password|token|user)$/.exec(argv[i - 1] ?? '') ?? [];
    return previous === undefined ? argument : hide(previous, argument);
  });
}

/** A user may be given as `name:password`. */
function hide(name: string, value: string): string {
  return name === 'user' ? value.replace(/:.*/s, `:${HIDDEN}`) : HIDDEN;
}
