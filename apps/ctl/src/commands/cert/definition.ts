import type { Command } from '../../command-line/command.js';
import { accepts, CA_KEY, DIR, existingCa, explained, SSH, VALID_FOR } from '../folder-commands.js';
import { GROUPS } from '../groups.js';

const ISSUE = `
Writes the client's files to a new subfolder of the cluster folder. Existing roles and passwords are never changed. If
the command is interrupted, run it again.

With --person and --no-login, it creates a browser certificate but no user, for somebody who already has a password.
`;
const RENEW = `
Renews the named certificates in the cluster folder, or all member and client certificates. Use the name \`ca\` to renew
the CA. Without --new-key, only .crt files and browser.p12 change. The cluster does not need to be running.

With --ca-cert, the arguments are certificate files that this CA issued, or the CA's own file. To import a CA that was
renewed elsewhere, such as an intermediate CA, run \`cert renew ca --ca-cert FILE\`.
`;
const AUTO_RENEW = `
Run it from a timer, on the machine that has the cluster folder. It renews each certificate in the last third of its
lifetime, copies new files, and checks that the members serve them. It skips deleted users and removed members, and
refuses an outdated folder. If a run fails or is interrupted, the next one continues.

The program of --copy runs once for each member or client that has new files, with their paths as its arguments. It gets
the variables CERT_NAME, CERT_KIND (member or client) and, for a member, CERT_HOST. It must fail if the copy fails.

The exit code is 1 if a certificate could not be renewed or copied, or if the CA expires soon.
`;
const REPLACE = `
Each step checks on every member that the one before has taken effect, and otherwise changes nothing. After each step,
copy the .crt files to the members and clients. If a step is interrupted, run it again.

Members and clients keep their private keys. If one has leaked, first run \`cert renew NAME --new-key\`.
`;
const CHECK = `
Lists expiry dates, and prints each problem with its fix on standard error. The exit code is 1 if something is wrong,
expires soon or could not be checked.

Without arguments, it checks the cluster folder and its running members. If there is no such folder, it checks the
cluster at --endpoints. An argument can be a certificate, a directory of certificates, or a member's configuration file.
A certificate's key and CA are taken from the same directory, or from --key and --cacert.
`;

export const certCommand: Command = {
  use: 'cert <subcommand>',
  summary: 'Issues, renews and checks certificates, and replaces the CA',
  group: GROUPS.additions,
  isAddition: true,
  commands: [
    {
      use: 'issue <name>',
      summary: 'Issues a client certificate, and creates its user',
      description: ISSUE,
      examples: 'kontikictl cert issue ann --prefix team-a/ --person\nkontikictl cert issue apiserver --role root',
      flags: [
        ...[
          DIR,
          ...SSH,
          VALID_FOR,
          ...existingCa('sign with this CA certificate and write to ./NAME, without a cluster folder'),
        ],
        { name: 'role', type: 'strings', usage: 'roles to grant to the user' },
        {
          name: 'prefix',
          type: 'string',
          usage: "create and grant a role with the user's name that may read and write this prefix",
        },
        { name: 'person', type: 'bool', usage: 'also create a password and a browser certificate, for the console' },
        {
          name: 'no-login',
          type: 'bool',
          usage: 'omit the common name, as needed for browsers, proxies and the JSON gateway',
        },
        {
          name: 'host',
          type: 'strings',
          usage: 'also make it a server certificate for these hosts, for example for a proxy',
        },
        { name: 'offline', type: 'bool', usage: 'only write the files; do not contact the cluster or create a user' },
      ],
      check: accepts(1),
      load: async () => explained((await import('./issue.js')).issue),
    },
    {
      use: 'renew [name]...',
      summary: 'Renews certificates, including expired ones',
      description: RENEW,
      flags: [
        ...[DIR, ...existingCa('renew files that this CA certificate issued, without a cluster folder')],
        {
          name: 'valid-for',
          type: 'string',
          usage: 'lifetime of the certificates (default as in cluster init, or 3650d for a CA)',
        },
        {
          name: 'long-lived',
          type: 'bool',
          usage: 'make certificates of members and applications last as long as the CA, now and by default',
        },
        {
          name: 'new-key',
          type: 'bool',
          usage: 'also replace the private keys; the old ones stay valid until the CA is replaced',
        },
        { name: 'add-host', type: 'strings', usage: 'host names and IP addresses (SANs) to add' },
        { name: 'add-usage', type: 'strings', choices: ['client', 'server'], usage: 'usages to add: client, server' },
      ],
      load: async () => explained((await import('./renew.js')).renew),
    },
    {
      use: 'auto-renew',
      summary: 'Renews the certificates that are due, copies them, and checks the members',
      description: AUTO_RENEW,
      examples: 'kontikictl cert auto-renew --copy ./copy-certificates',
      flags: [
        ...[DIR, CA_KEY, ...SSH],
        { name: 'copy', type: 'string', isRequired: true, usage: 'program that copies files to a member or client' },
        {
          name: 'skip',
          type: 'strings',
          usage: 'members and clients that are neither renewed nor reported as missing',
        },
        { name: 'valid-for', type: 'string', usage: 'lifetime of renewed certificates (default: the same as before)' },
      ],
      check: accepts(0),
      load: async () => explained((await import('./auto-renew.js')).autoRenew),
    },
    {
      use: 'replace-ca <step>',
      summary: 'Replaces the CA in three steps: start, switch, finish',
      description: REPLACE,
      commands: [
        {
          use: 'start',
          summary: 'Creates the new CA, and adds it to every CA file',
          flags: [DIR, ...SSH, ...existingCa('use this existing CA certificate instead of creating a CA')],
          check: accepts(0),
          load: async () => explained((await import('./replace-ca.js')).start),
        },
        {
          use: 'switch',
          summary: 'Signs all certificates with the new CA, once every member trusts it',
          flags: [
            ...[DIR, VALID_FOR, CA_KEY, ...SSH],
            {
              name: 'clients-updated',
              type: 'bool',
              usage: 'confirm that all clients have the new CA file; needed only if the command asks for it',
            },
          ],
          check: accepts(0),
          load: async () => explained((await import('./replace-ca.js')).switchOver),
        },
        {
          use: 'finish',
          summary: 'Removes the old CA from every CA file, once nobody uses it',
          flags: [
            DIR,
            ...SSH,
            { name: 'clients-updated', type: 'bool', usage: 'confirm that all clients have their new certificates' },
            {
              name: 'lock-out',
              type: 'strings',
              usage: 'common names that are allowed to lose access, for example after a key was stolen',
            },
          ],
          check: accepts(0),
          load: async () => explained((await import('./replace-ca.js')).finish),
        },
        {
          use: 'abort',
          summary: 'Cancels a replacement before the switch step, and removes the new CA from every CA file',
          flags: [DIR, ...SSH],
          check: accepts(0),
          load: async () => explained((await import('./replace-ca.js')).abort),
        },
      ],
    },
    {
      use: 'check [file]...',
      summary: 'Checks certificate files, or the certificates of a running cluster',
      description: CHECK,
      flags: [
        DIR,
        ...SSH,
        { name: 'within', type: 'string', initial: '30d', usage: 'fail if a certificate expires within this period' },
        { name: 'host', type: 'strings', usage: 'names and addresses that the files must be valid for' },
        {
          name: 'usage',
          type: 'strings',
          choices: ['client', 'server'],
          usage: 'extended key usages that the certificates must have: client, server',
        },
        { name: 'cluster', type: 'bool', initial: true, usage: 'also check the members that are not in --endpoints' },
      ],
      load: async () => explained((await import('./check.js')).check),
    },
  ],
};
