#!/usr/bin/env node
import { exitOnOldNode } from '@kontiki/daemon/process';
import { ProcessSignals } from '@kontiki/std/node';
import { raiseHeapLimit } from './cli/raise-heap-limit.js';

exitOnOldNode();

// Before signals are handled: one that has arrived would be lost.
raiseHeapLimit();

// Before the program is loaded, which takes a while.
const signals = new ProcessSignals();
signals.setDefaults();

const { kontikid } = await import('./cli/kontikid.js');
await kontikid(signals);
