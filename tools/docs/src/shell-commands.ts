/** Finds commands that work in a bash script, but not when a reader pastes them into zsh or a shell of Windows. */

interface ShellProblem {
  /** From 1. */
  readonly line: number;
  readonly problem: string;
}

/** Pages whose `sh` blocks must also work in PowerShell and cmd.exe. */
const START_PAGES = /^(?:docs\/zh\/|packages\/[^/]+\/)?README\.md$/;
const BLOCK = /^ *```(\w*).*\n([\s\S]*?)^ *```$/gm;
/** A block without a language may have commands too. */
const SHELL_LANGUAGES = new Set(['', 'sh', 'shell', 'bash', 'zsh', 'console']);
const HERE_DOCUMENT = /(?<=<<-? *['"]?(\w+)\b.*\n)[\s\S]*?^\s*\1$/gm;
const QUOTED = /\\.|'[^']*'|"(?:\\.|[^"\\])*"/gs;

type Rule = readonly [pattern: RegExp, problem: string];

/** For text outside of all quotes. */
const UNQUOTED_RULES: readonly Rule[] = [
  [/(?<![^\s;])#/, 'an interactive zsh has no comments; move this one into the text'],
  [/(?:\s--[\w-]+=|:\/\/)[^\s$]*[*?[]|\s[\w.=-]+\[\w*\]/, 'zsh rejects a pattern that matches no file; quote it'],
  [/\s=[=\w]/, 'zsh expands a word that begins with "="; quote it'],
  [/(?<![^\s;(])(?:path|status)=|\bfor (?:path|status) /, 'zsh reserves this variable; rename it'],
  [/; do sleep [\d.]+; done(?<!while kill -0 .*)/, 'this loop may never end; count the attempts with `for`'],
];
/** For text outside of single quotes. */
const EXPANSION_RULES: readonly Rule[] = [
  [/\$\w+(?::[aAcehlPqQrstu]|\[)/, 'zsh reads a modifier or subscript after this variable; put its name in braces'],
  [/\$\{\w+\[\d+\]/, 'arrays begin at 0 in bash and at 1 in zsh; use separate variables'],
  [/(?<![$[])![\w!]/, 'an interactive shell expands "!" from its history; use single quotes'],
];
/** No command installs a package's tarballs in every shell, so {@link TARBALL_RULE} applies to that one instead. */
const WINDOWS_RULE: Rule = [
  /(?<!^npm install .*CHECKOUT\/\S*)[*{$'~;&(\\]|^ *(?:\w+=|export |bin\/)/,
  'this must also work in PowerShell and cmd.exe',
];
const TARBALL_RULE: Rule = [/\*\.tgz/, 'Windows does not expand this pattern; say what to run there'];

/** @param file  the page's path in the repository */
export function findShellProblems(file: string, markdown: string): readonly ShellProblem[] {
  // Variables such as `flags="--a --b"`. A later block of the page may use them.
  const splitRules = [...markdown.matchAll(/\b(\w+)=(["'])(?!\$\()[^"'\n]* [^"'\n]*\2/g)].map(
    ([, name]): Rule => [new RegExp(`\\s\\$\\{?${name}\\b`), `zsh does not split $${name} into words; use an array`],
  );
  const inBlocks = [...markdown.matchAll(BLOCK)].flatMap(({ 1: language = '', 2: content = '', index }) => {
    if (!SHELL_LANGUAGES.has(language)) return [];
    const line = markdown.slice(0, index).split('\n').length + 1;
    const commands = content.replace(language === 'console' ? /^(?! *\$ )(?<!\\\n).*/gm : HERE_DOCUMENT, mask);
    const expanded = commands.replace(QUOTED, (text) => (text.startsWith('"') ? text : mask(text)));
    return [
      ...check(commands.replace(QUOTED, mask), line, [...UNQUOTED_RULES, ...splitRules]),
      ...check(expanded, line, EXPANSION_RULES),
      ...(language === 'sh' && START_PAGES.test(file) ? check(commands, line, [WINDOWS_RULE]) : []),
    ];
  });
  return /\bfor Windows\b/i.test(markdown) ? inBlocks : [...inBlocks, ...check(markdown, 1, [TARBALL_RULE])];
}

/** Hides text from the rules, and keeps its line breaks. */
function mask(text: string): string {
  return text.replace(/./g, '%');
}

function check(text: string, firstLine: number, rules: readonly Rule[]): readonly ShellProblem[] {
  return text
    .split('\n')
    .flatMap((line, i) =>
      rules.filter(([pattern]) => pattern.test(line)).map(([, problem]) => ({ line: firstLine + i, problem })),
    );
}
