import { isEtcdError, type MessageStream } from '@kontiki/client';
import { keepAlive as keepLeaseAlive } from '@kontiki/client/internal';
import { rpc } from '@kontiki/proto';
import type { Run } from '../../command-line/command.js';
import { parseInt64, toCount } from '../../formats/go/integer.js';
import { leaseText } from '../../printers/simple.js';
import { badArguments, Exit, ExitCode } from '../../process/exit.js';
import { aborted } from '../../session/aborted.js';
import { CallError } from '../../session/call-error.js';
import type { Session } from '../../session/session.js';
import { exitWith, withLongSession, withSession } from '../with-session.js';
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
  if (flags.isOn('once')) {
    return withSession(invocation, async ({ session, print, limited }) => {
      const response = await renewOnce(session, id, limited.timeoutMs).catch(exitWith(ExitCode.BadConnection));
      print.show('leaseKeepAlive', { response });
    });
  }
  await withLongSession(invocation, async ({ session, print, log }) => {
    // Not every output format can print a renewal.
    const unprintable = new AbortController();
    const onRenewal = (response: rpc.LeaseKeepAliveResponse): void => {
      try {
        print.show('leaseKeepAlive', { response });
      } catch (error) {
        unprintable.abort(error);
      }
    };
    const lease = await keepLeaseAlive(session.client.connection, id, { onRenewal }).catch((error: unknown) => {
      if (isEtcdError(error, 'LEASE_LOST')) return undefined;
      return exitWith(ExitCode.BadConnection)(session.failure(error, methods.leaseKeepAlive.path));
    });
    if (lease !== undefined) {
      await Promise.race([aborted(lease.signal), aborted(unprintable.signal)]);
      unprintable.signal.throwIfAborted();
      log.warn('the lease is lost', { error: (lease.signal.reason as Error).message });
    }
    if (print.format === 'simple') host.stdout.write(`lease ${leaseText(id)} expired or revoked.\n`);
    // Unlike etcdctl, so that a supervisor or a script does not take the loss for success.
    throw new Exit(ExitCode.Error);
  });
};

/** @throws CallError when there is no such lease, or no answer */
async function renewOnce(session: Session, id: bigint, timeoutMs: number): Promise<rpc.LeaseKeepAliveResponse> {
  async function* read(stream: MessageStream): AsyncGenerator<Uint8Array, void> {
    stream.send(rpc.LeaseKeepAliveRequest.encode({ ID: id }).finish());
    yield* (await stream.receive()) ?? [];
  }
  const [message] = await Array.fromAsync(session.read({ path: methods.leaseKeepAlive.path, timeoutMs, read }));
  if (message === undefined) throw new CallError('the server has ended the stream');
  const response = rpc.LeaseKeepAliveResponse.decode(message);
  if (response.TTL <= 0) throw CallError.of('LeaseNotFound');
  return response;
}
