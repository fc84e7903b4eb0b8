#!/usr/bin/env node
import { exitOnOldNode } from '@kontiki/daemon/process';

// Before the program is loaded, because an old Node cannot parse it.
exitOnOldNode();

const { runProcess } = await import('./run-process.js');
await runProcess();
