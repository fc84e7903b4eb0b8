import { expect, it } from 'vitest';
import { findShellProblems } from './shell-commands.js';

const block = (commands: string, language = 'sh'): string => `\`\`\`${language}\n${commands}\n\`\`\`\n`;

it.each([
  [block('npm start  # runs a member'), 2, 'no comments'],
  [block('true\n# a note', ''), 3, 'no comments'],
  [block('$ true # a note\n# output', 'console'), 2, 'no comments'],
  [block('cat << EOF\n# text\nEOF\ntrue # a note'), 5, 'no comments'],
  [block('flags="--from here"') + block('restore $flags'), 5, 'use an array'],
  [block('curl http://localhost/health?serializable=true'), 2, 'matches no file'],
  [block('helm install --set hosts[0]=a'), 2, 'matches no file'],
  [block('[ a == b ]'), 2, 'begins with "="'],
  [block('until kontikictl endpoint health; do sleep 1; done'), 2, 'may never end'],
  [block('status=1'), 2, 'reserves'],
  [block('scp file "$host:target"'), 2, 'modifier'],
  [block(`echo \${hosts[0]}`), 2, 'arrays begin'],
  [block('echo "pass!word"'), 2, 'history'],
  ['Run `npm install ./vendor/*.tgz`.', 1, 'Windows'],
])('reports %j', (markdown, line, problem) => {
  expect(findShellProblems('page.md', markdown)).toEqual([{ line, problem: expect.stringContaining(problem) }]);
});

it.each([
  block(`echo 'a # b!c $d:e' "f # g" $# $! \\#`),
  block('text="a b"; echo "$text" $host:2380 *.crt'),
  block('a: 1 # a note', 'yaml'),
  'Run `npm install ./vendor/*.tgz`. For Windows, see below.',
])('accepts %j', (markdown) => {
  expect(findShellProblems('page.md', markdown)).toEqual([]);
});

it.each(['A=1 npm start', 'npm install && npm start', 'bin/kontikid'])('reports %j only on a start page', (command) => {
  expect(findShellProblems('README.md', block(command))).toHaveLength(1);
  expect(findShellProblems('page.md', block(command))).toEqual([]);
});
