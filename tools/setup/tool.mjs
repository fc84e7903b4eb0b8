#!/usr/bin/env node
// Lists the specialist tools, or installs and builds what one of them needs and runs it.
//
//   npm run tool [-- NAME [ARGUMENTS...]]
import { TOOLS } from './tools.mjs';

const [name, ...args] = process.argv.slice(2);
const tool = Object.values(TOOLS)
  .flat()
  .find((each) => each.name === name);

if (tool !== undefined) {
  process.argv = [...process.argv.slice(0, 2), tool.stage, ...tool.command, ...args];
  await import('./setup.mjs');
} else if (name === undefined || name === '--help') {
  console.log(usage());
} else {
  console.error(`There is no tool "${name}".\n\n${usage()}`);
  process.exitCode = 2;
}

/** @returns {string} */
function usage() {
  const groups = Object.entries(TOOLS).map(([title, tools]) =>
    [`${title}:`, ...tools.map((each) => `  ${each.name.padEnd(19)}${each.summary}`)].join('\n'),
  );
  return ['Usage: npm run tool -- NAME [ARGUMENTS]', ...groups].join('\n\n');
}
