#!/usr/bin/env node
import { fileURLToPath } from 'node:url';
import { setFlagsFromString } from 'node:v8';
import { CachedProgram } from './runtime/cached-program.js';
import { lowerPriorityOfV8Threads } from './runtime/thread-priority.js';
import { v8FlagsFor } from './runtime/v8-flags.js';

/** The modules of Node that each member uses. */
const NODE_MODULES = [
  'buffer',
  'child_process',
  'crypto',
  'events',
  'fs',
  'fs/promises',
  'http',
  'inspector',
  'module',
  'net',
  'os',
  'path',
  'perf_hooks',
  'querystring',
  'stream',
  'stream/promises',
  'timers/promises',
  'url',
  'util',
  'v8',
  'worker_threads',
  'zlib',
];

// Without a listener, SIGUSR1 makes Node open its inspector to every user of the machine, and the others end the process. etcd ignores them
// all, so scripts of log rotation and supervisors may send them.
for (const signal of ['SIGUSR1', 'SIGUSR2', 'SIGALRM', 'SIGXCPU', 'SIGIO', 'SIGPWR']) process.on(signal, () => {});

lowerPriorityOfV8Threads();

// Must be loaded before the flags below are set: V8 refuses the compiled code of these modules, which Node contains, once flags differ.
for (const name of NODE_MODULES) process.getBuiltinModule(name);

const flags = v8FlagsFor({
  major: Number.parseInt(process.versions.node, 10),
  arch: process.arch,
  hasMaglev: Boolean(Reflect.get(process.config.variables, 'v8_enable_maglev')),
  options: [...process.execArgv, process.env['NODE_OPTIONS']].join(' '),
});
for (const flag of [...flags.always, ...flags.small]) setFlagsFromString(flag);

const program = new CachedProgram<typeof import('./kontikid.js')>(
  fileURLToPath(new URL('kontikid.cjs', import.meta.url)),
  (name) => import(name),
);
await program.exports.kontikid(flags, () => program.save());
