import { CLIENT_ORDERS, compareClients } from '@kontiki/diagnosis';
import type { Run } from '../../command-line/command.js';
import { toBytes } from '../../formats/text.js';
import { badArguments, Exit, ExitCode } from '../../process/exit.js';
import { readClients } from '../../session/client-lists.js';
import { prepare } from '../with-session.js';

export const clients: Run = async (invocation) => {
  const { args, flags, host } = invocation;
  const [key, ...more] = args;
  const limit = flags.number('limit');
  if (more.length > 0) throw badArguments('clients takes one key at the most');
  if (key === '') throw badArguments('the key is empty: leave it out to list all clients');
  if (limit < 0) throw badArguments('--limit is negative: use 0 to print all watches and leases');
  const order = CLIENT_ORDERS.find((each) => each === flags.text('sort-by'));
  if (order === undefined) throw badArguments(`--sort-by is one of ${CLIENT_ORDERS.join(', ')}`);
  const { settings, print, limited } = await prepare(invocation);
  const { report, nowMs } = await readClients(settings, { key: toBytes(key ?? ''), limit, ...limited });
  for (const member of report.members) member.clients.sort(compareClients(order));
  print.show('clients', { report, nowMs });
  if (report.key?.exists === false && host.stderr.isTerminal) {
    const search = `${host.name} tree`;
    host.stderr.write(`clients takes an exact key, or the name of an etcd lock or election. "${search}" lists keys.\n`);
  }
  const silent = report.members.flatMap(({ name, problem }) => (problem === undefined ? [] : [name]));
  if (silent.length > 0) throw new Exit(ExitCode.Error, `the list lacks the clients of ${silent.join(', ')}`);
};
