// Compiles program.js of the working directory. V8 accepts the result only in the Node binary that has run this script.
// With arguments it also runs the program, because V8 compiles each function at its first call.
const { readFileSync, writeFileSync } = require('node:fs');
const { Script } = require('node:vm');

const script = new Script(readFileSync('program.js', 'latin1'), { filename: 'kontiki.js' });
process.on('exit', () => {
  writeFileSync('program.cache', script.createCachedData());
  // The command has no server, so it fails.
  process.exitCode = 0;
});
if (process.argv.length > 2) script.runInThisContext()(require);
