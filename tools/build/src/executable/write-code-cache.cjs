// Compiles program.js of the working directory. V8 accepts the result only in the Node binary that has run this script.
const { readFileSync, writeFileSync } = require('node:fs');
const { Script } = require('node:vm');

const script = new Script(readFileSync('program.js', 'latin1'), { filename: 'kontiki.js' });
writeFileSync('program.cache', script.createCachedData());
