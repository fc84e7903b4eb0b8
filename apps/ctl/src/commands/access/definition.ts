import type { Command } from '../../command-line/command.js';
import type { Flag } from '../../command-line/flag.js';
import { GROUPS } from '../groups.js';

const group = GROUPS.access;
const interactive: Flag = {
  name: 'interactive',
  type: 'bool',
  initial: true,
  usage: 'prompt for the password; if false, read it from standard input',
};
const rangeFlags: readonly Flag[] = [
  { name: 'prefix', type: 'bool', usage: 'all keys that begin with <key>' },
  { name: 'from-key', type: 'bool', usage: 'all keys greater than or equal to <key>, in byte order' },
];

export const authCommand: Command = {
  use: 'auth <enable or disable>',
  summary: 'Turns authentication on or off',
  group,
  commands: [
    { use: 'enable', summary: 'Turns authentication on', load: async () => (await import('./auth.js')).enable },
    { use: 'disable', summary: 'Turns authentication off', load: async () => (await import('./auth.js')).disable },
    {
      use: 'status',
      summary: 'Prints whether authentication is on',
      load: async () => (await import('./auth.js')).status,
    },
  ],
};

export const userCommand: Command = {
  use: 'user <subcommand>',
  summary: 'Adds, changes and deletes users',
  group,
  commands: [
    {
      use: 'add <user name or user:password> [options]',
      summary: 'Adds a user',
      flags: [
        interactive,
        { name: 'new-user-password', type: 'string', usage: 'password of the new user' },
        { name: 'no-password', type: 'bool', usage: 'create a user who logs in with a client certificate only' },
      ],
      load: async () => (await import('./user.js')).add,
    },
    { use: 'delete <user name>', summary: 'Deletes a user', load: async () => (await import('./user.js')).remove },
    {
      use: 'get <user name> [options]',
      summary: 'Prints the roles of a user',
      flags: [{ name: 'detail', type: 'bool', usage: 'also print the permissions of each role' }],
      load: async () => (await import('./user.js')).get,
    },
    { use: 'list', summary: 'Prints all users', load: async () => (await import('./user.js')).list },
    {
      use: 'passwd <user name> [options]',
      summary: 'Changes the password of a user',
      flags: [interactive],
      load: async () => (await import('./user.js')).changePassword,
    },
    {
      use: 'grant-role <user name> <role name>',
      summary: 'Adds a role to a user',
      load: async () => (await import('./user.js')).grantRole,
    },
    {
      use: 'revoke-role <user name> <role name>',
      summary: 'Removes a role from a user',
      load: async () => (await import('./user.js')).revokeRole,
    },
  ],
};

export const roleCommand: Command = {
  use: 'role <subcommand>',
  summary: 'Adds, changes and deletes roles',
  group,
  commands: [
    { use: 'add <role name>', summary: 'Adds a role', load: async () => (await import('./role.js')).add },
    { use: 'delete <role name>', summary: 'Deletes a role', load: async () => (await import('./role.js')).remove },
    {
      use: 'get <role name>',
      summary: 'Prints the permissions of a role',
      load: async () => (await import('./role.js')).get,
    },
    { use: 'list', summary: 'Prints all roles', load: async () => (await import('./role.js')).list },
    {
      use: 'grant-permission [options] <role name> <permission type> <key> [endkey]',
      summary: 'Adds a permission (read, write or readwrite) to a role',
      flags: rangeFlags,
      load: async () => (await import('./role.js')).grantPermission,
    },
    {
      use: 'revoke-permission <role name> <key> [endkey]',
      summary: 'Removes a permission from a role',
      flags: rangeFlags,
      load: async () => (await import('./role.js')).revokePermission,
    },
  ],
};
