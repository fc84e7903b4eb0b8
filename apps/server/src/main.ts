#!/usr/bin/env node
import { fileURLToPath } from 'node:url';
import { ProcessSignals } from '@kontiki/std/node';
import { CachedProgram } from './cli/cached-program.js';

const signals = new ProcessSignals();
signals.setDefaults();

const program = new CachedProgram<typeof import('./cli/kontikid.js')>(
  fileURLToPath(new URL('kontikid.cjs', import.meta.url)),
  (name) => import(name),
);
await program.exports.kontikid(signals, () => program.save());
