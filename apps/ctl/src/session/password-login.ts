import { rpc } from '@kontiki/proto';
import { Log } from '../process/log.js';
import { failedWith } from './error-kinds.js';
import { Session } from './session.js';
import type { Settings } from './settings.js';

/**
 * Tries a password. etcd's API has no other way to tell whether a user was created without one.
 * @throws CallError if the cluster neither accepts nor rejects it
 */
export async function canLogIn(
  settings: Settings,
  login: rpc.AuthenticateRequest,
  timeoutMs: number,
): Promise<boolean> {
  // The caller's own password may be the one that was just replaced.
  await using session = await Session.open({ ...settings, credentials: undefined }, new Log({ write: () => {} }));
  try {
    await session.call(rpc.AuthDefinition.methods.authenticate, login, { timeoutMs });
    return true;
  } catch (error) {
    if (failedWith(error, 'AuthFailed', 'NoPasswordUser')) return false;
    throw error;
  }
}
