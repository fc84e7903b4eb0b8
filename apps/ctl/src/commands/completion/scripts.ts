/*
 * Scripts for shells. Each hands the words typed so far to `NAME __complete` and offers what it prints: a candidate a line, behind a tab
 * what it is, and last a line with what the shell should do, see `complete.ts`.
 */

const BASH = `# bash completion for NAME
_NAME() {
  local line word rest=$COMP_LINE words=() candidates=() directive=0
  COMPREPLY=()
  # Bash splits words at = and : too. What has no space before it belongs to the word before.
  for word in "\${COMP_WORDS[@]:0:COMP_CWORD+1}"; do
    if [[ -n $rest && $rest != [[:space:]]* && \${#words[@]} -gt 0 ]]; then
      words[\${#words[@]}-1]+=$word
    else
      words+=("$word")
    fi
    rest=\${rest#*"$word"}
  done
  # Without quotes and backslashes, as the program would get them. Nothing is evaluated.
  for line in "\${!words[@]}"; do
    word=\${words[line]}
    case $word in
      [\\"\\']*) rest=\${word:1}; words[line]=\${rest%"\${word:0:1}"} ;;
      *\\\\*) IFS= read word <<< "$word"; words[line]=$word ;;
    esac
  done
  # Only what is behind the last = or : is replaced.
  word=\${words[\${#words[@]}-1]}
  IFS= read rest <<< "$2"
  word=\${word%"$rest"}
  while IFS= read -r line; do
    candidates+=("\${line%%$'\\t'*}")
  done < <("\${COMP_WORDS[0]}" __complete "\${words[@]:1}" 2>/dev/null)
  (( \${#candidates[@]} > 0 )) && directive=\${candidates[\${#candidates[@]}-1]#:} && unset 'candidates[\${#candidates[@]}-1]'
  for line in "\${candidates[@]}"; do
    [[ $line == "$word$rest"* ]] && printf -v line '%q' "\${line#"$word"}" && COMPREPLY+=("$line")
  done
  (( directive & 2 )) && compopt -o nospace
  (( directive & 4 )) || compopt -o default
}
complete -F _NAME NAME
`;

const ZSH = `#compdef NAME
# zsh completion for NAME
_NAME() {
  local line directive=0
  local -a candidates
  while IFS= read -r line; do
    case $line in
      :*) directive=\${line#:} ;;
      *) candidates+=("\${\${line//:/\\\\:}/$'\\t'/:}") ;;
    esac
  done < <("\${words[1]}" __complete "\${(@)words[2,CURRENT]}" 2>/dev/null)
  local -a space
  (( directive & 2 )) && space=(-S '')
  _describe NAME candidates "\${space[@]}"
  (( directive & 4 )) || _files
}
compdef _NAME NAME
`;

const FISH = `# fish completion for NAME
function __NAME_complete
  set -l words (commandline -opc) (commandline -ct)
  set -l lines ($words[1] __complete $words[2..-1] 2>/dev/null)
  string match -v ':*' -- $lines
  test "$lines[-1]" = ':0'; and __fish_complete_path (commandline -ct)
end
complete -c NAME -f -a '(__NAME_complete)'
`;

const POWERSHELL = `# PowerShell completion for NAME
Register-ArgumentCompleter -Native -CommandName 'NAME' -ScriptBlock {
  param($word, $command, $position)
  $typed = @($command.CommandElements | Select-Object -Skip 1 | ForEach-Object { "$_" })
  if ($word -eq '') { $typed += '""' }
  & $command.CommandElements[0].Value __complete @typed 2>$null | Where-Object { $_ -notlike ':*' } | ForEach-Object {
    $candidate, $about = $_ -split "\`t", 2
    if (-not $about) { $about = $candidate }
    [System.Management.Automation.CompletionResult]::new($candidate, $candidate, 'ParameterValue', $about)
  }
}
`;

const SCRIPTS: Readonly<Record<string, string>> = { bash: BASH, zsh: ZSH, fish: FISH, powershell: POWERSHELL };

/** What a shell reads to complete the arguments of a program. */
export function completionScript(shell: string, program: string): string {
  return SCRIPTS[shell]!.replaceAll('NAME', program);
}
