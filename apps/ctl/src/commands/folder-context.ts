import { Administrator } from '../administration/administrator.js';
import { lifetimeOf } from '../administration/flag-values.js';
import type { FolderContext } from '../administration/folder-context.js';
import { folderAuthority } from '../administration/open-authority.js';
import type { ClusterFolder } from '../cluster-folder/cluster-folder.js';
import type { Invocation } from '../command-line/command.js';
import { openTunnel } from './tunnel.js';

/** Connects a procedure on a cluster folder with the flags and the terminal. */
export function contextOf(invocation: Invocation, folder: ClusterFolder): FolderContext {
  return {
    folder,
    openAuthority: (choice) => folderAuthority(invocation, folder, choice),
    lifetimeMs: (defaultMs) => lifetimeOf(invocation.flags, defaultMs),
    openTunnel: () => openTunnel(invocation, folder),
    connect: () => Administrator.connect(invocation, folder),
    say: (line) => invocation.host.stdout.write(`${line}\n`),
  };
}
