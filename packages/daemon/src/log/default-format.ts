interface Program {
  readonly argv: readonly string[];
  readonly stderr: { readonly isTTY?: boolean };
}

/** Readable lines on a terminal, except under the name `etcd`: tools run that on a pseudo-terminal, and parse its log. */
export function defaultLogFormat({ argv, stderr }: Program): 'json' | 'terminal' {
  return stderr.isTTY && argv[1]?.split(/[\\/]/).at(-1) !== 'etcd' ? 'terminal' : 'json';
}
