import { closestMatch } from '@kontiki/daemon/flags';
import {
  addSetting,
  findFlag,
  flagNames,
  impliedValue,
  kebabCase,
  printable,
  type Settings,
  type Warning,
} from '@kontiki/daemon/settings';

export type CommandLine =
  | { readonly kind: 'flags'; readonly settings: Settings; readonly warnings: readonly Warning[] }
  | { readonly kind: 'help' }
  | { readonly kind: 'problem'; readonly message: string };

/**
 * Parses arguments like Go's flag package: `-x` equals `--x`; values as `--x=v` or `--x v`; a boolean without a value is
 * true and accepts one only with `=`; the last occurrence wins; `--` or the first argument without a dash ends the flags.
 * Arguments after the flags are an error.
 *
 * @param args  without the program's name
 */
export function readCommandLine(args: readonly string[]): CommandLine {
  const settings: Settings = new Map();
  const warnings: Warning[] = [];
  let at = 0;
  for (; at < args.length; at++) {
    const arg = args[at]!;
    if (arg === '--') {
      at++;
      break;
    }
    if (!arg.startsWith('-') || arg === '-') break;
    const body = arg.slice(arg.startsWith('--') ? 2 : 1);
    if (body === '' || body.startsWith('-') || body.startsWith('='))
      return problem(`bad flag syntax: ${printable(arg)}`);
    const equals = body.indexOf('=');
    const name = equals < 0 ? body : body.slice(0, equals);
    let value = equals < 0 ? undefined : body.slice(equals + 1);
    if (name === 'help' || name === 'h') return { kind: 'help' };
    const known = findFlag(name);
    if (known === undefined) return problem(unknownFlag(name));
    if (value === undefined) {
      const implied = impliedValue(known);
      if (implied !== undefined) value = implied;
      else if (at + 1 < args.length) value = args[++at]!;
      else return problem(`flag needs an argument: -${name}`);
    }
    const wrong = addSetting(name, value, `flag -${name}`, { settings, warnings, rejectsRemoved: true });
    if (wrong !== undefined) return problem(wrong);
  }
  const extra = args[at];
  if (extra !== undefined) return problem(leftover(extra, args[at - 1]));
  return { kind: 'flags', settings, warnings };
}

function problem(message: string): CommandLine {
  return { kind: 'problem', message };
}

function unknownFlag(name: string): string {
  const message = `flag provided but not defined: -${printable(name)}`;
  const meant = closestMatch(kebabCase(name), flagNames());
  return meant === undefined ? `${message} (see --help)` : `${message} (did you mean --${meant}?)`;
}

function leftover(extra: string, before: string | undefined): string {
  const message = `'${printable(extra)}' is not a valid flag`;
  if (extra === 'gateway' || extra === 'grpc-proxy')
    return `${message}: the name of a proxy comes first, as in kontikid ${extra} start`;
  const name = before?.replace(/^--?/, '') ?? '';
  const known = findFlag(name);
  const isBoolean = known !== undefined && known.kind !== 'ignored' && impliedValue(known) !== undefined;
  return isBoolean ? `${message}: a boolean takes its value behind =, as in --${name}=${printable(extra)}` : message;
}
