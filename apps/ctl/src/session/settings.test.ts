import { expect, it } from 'vitest';
import { inheritedFlags } from '../command-line/command.js';
import { findCommand } from '../command-line/find.js';
import { Flags } from '../command-line/flag.js';
import { commandTree } from '../commands/all-commands.js';
import { readTls, tlsFlagsOf } from './settings.js';

it('a discovered server needs a certificate for the domain, with --insecure-discovery=false', () => {
  const flags = new Flags(inheritedFlags(findCommand(commandTree('ctl'), ['get']).resolved));
  flags.set(flags.find('discovery-srv')!, 'cluster.test');
  flags.set(flags.find('insecure-discovery')!, 'false');
  expect(readTls(tlsFlagsOf(flags))?.()).toEqual({ servername: 'cluster.test' });
});
