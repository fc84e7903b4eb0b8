#!/usr/bin/env node
import { ProcessSignals } from '@kontiki/std/node';

// Before the program is loaded, which takes a while.
const signals = new ProcessSignals();
signals.setDefaults();

const { kontikid } = await import('./cli/kontikid.js');
await kontikid(signals);
