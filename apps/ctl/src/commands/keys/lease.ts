import { rpc } from '@kontiki/proto';
import type { Run } from '../../command-line/command.js';
import { badArguments, ExitCode } from '../../exit.js';
import { parseInt64, toCount } from '../../go/integer.js';
import { leaseText } from '../../printers/simple.js';
import { LeaseRenewals } from '../../session/lease-renewals.js';
import { exitWith, withSession } from '../with-session.js';
import { parseLeaseId } from './lease-id.js';

const { methods } = rpc.LeaseDefinition;

export const grant: Run = async (invocation) => {
  const { args } = invocation;
  if (args.length !== 1) throw badArguments('lease grant command needs TTL argument');
  const ttl = parseInt64(args[0]!);
  if ('problem' in ttl) throw badArguments(`bad TTL (${ttl.problem})`);
  await withSession(invocation, async ({ session, print, limited }) => {
    const response = await session
      .call(methods.leaseGrant, { TTL: toCount(ttl.value) }, limited)
      .catch(exitWith(ExitCode.Error, (message) => `failed to grant lease (${message})`));
    print.show('leaseGrant', { response });
  });
};

export const revoke: Run = async (invocation) => {
  const { args } = invocation;
  if (args.length !== 1) throw badArguments('lease revoke command needs 1 argument');
  const id = parseLeaseId(args[0]!);
  await withSession(invocation, async ({ session, print, limited }) => {
    const response = await session
      .call(methods.leaseRevoke, { ID: id }, limited)
      .catch(exitWith(ExitCode.Error, (message) => `failed to revoke lease (${message})`));
    print.show('leaseRevoke', { id, response });
  });
};

export const timeToLive: Run = async (invocation) => {
  const { args, flags } = invocation;
  if (args.length !== 1) throw badArguments('lease timetolive command needs lease ID as argument');
  const id = parseLeaseId(args[0]!);
  const hasKeys = flags.isOn('keys');
  await withSession(invocation, async ({ session, print }) => {
    const response = await session
      .call(methods.leaseTimeToLive, { ID: id, keys: hasKeys })
      .catch(exitWith(ExitCode.BadConnection));
    print.show('leaseTimeToLive', { response, hasKeys });
  });
};

export const list: Run = (invocation) =>
  withSession(invocation, async ({ session, print }) => {
    const response = await session.call(methods.leaseLeases, {}).catch(exitWith(ExitCode.BadConnection));
    print.show('leases', { response });
  });

export const keepAlive: Run = async (invocation) => {
  const { args, flags, host } = invocation;
  if (args.length !== 1) throw badArguments('lease keep-alive command needs lease ID as argument');
  const id = parseLeaseId(args[0]!);
  await withSession(invocation, async ({ session, print }) => {
    const renewals = new LeaseRenewals(session, host, id);
    if (flags.isOn('once')) {
      const response = await renewals.renew().catch(exitWith(ExitCode.BadConnection));
      renewals.close();
      return print.show('leaseKeepAlive', { response });
    }
    await renewals.run((response) => print.show('leaseKeepAlive', { response }));
    if (print.format === 'simple') host.stdout.write(`lease ${leaseText(id)} expired or revoked.\n`);
  });
};
