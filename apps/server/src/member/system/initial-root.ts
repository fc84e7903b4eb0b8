/*
 * `--initial-root-password-file`: enables authentication when a member starts.
 *
 * The entries are those of `user add`, `user grant-role` and `auth enable`, proposed without an identity. Once
 * authentication is enabled, every member rejects such entries when it applies them. So a late or repeated one cannot
 * replace a password, and neither concurrent members nor a restart need any stored progress.
 */

import { AuthError } from '@kontiki/auth';
import { PASSWORD_BYTES_MAX } from '@kontiki/auth/internal';
import { readPasswordFile } from '@kontiki/daemon/flags';
import { withReason } from '@kontiki/daemon/log';
import type { Request } from '@kontiki/rules';
import { type Backoff, type Clock, type Logger, messageOf, type Random, retry } from '@kontiki/std';
import type { AuthOptions } from '../../config/options.js';
import type { Parts } from '../../member-parts.js';

const FLAG = '--initial-root-password-file';
const ROOT = 'root';
const BACKOFF: Backoff = { firstMs: 100, maxMs: 1000 };

/** @returns `undefined` without the flag. @throws Error with cause and remedy if the file cannot be used */
export async function readInitialRootPassword({
  initialRootPasswordFile: path,
}: AuthOptions): Promise<string | undefined> {
  if (path === undefined) return undefined;
  const password = await readPasswordFile(path).catch((cause: unknown) => {
    // The log appends the message of a `cause`, and would show it twice.
    throw new Error(`${FLAG}: ${messageOf(cause)}`);
  });
  if (Buffer.byteLength(password) > PASSWORD_BYTES_MAX) {
    throw new Error(
      `${FLAG}: the password in ${path} exceeds bcrypt's limit of ${PASSWORD_BYTES_MAX} bytes: choose a shorter one`,
    );
  }
  return password;
}

export interface InitialRootOptions extends Parts<'auth'> {
  readonly password: string;
  /** Must hash passwords and propose without an identity. Resolves when the entry is applied on this member. */
  propose(request: Request): Promise<unknown>;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  /** Aborted when the member stops. */
  readonly signal: AbortSignal;
}

/**
 * Retries until authentication is enabled. Resolves then, or when the signal aborts. The member must have caught up with
 * its cluster.
 */
export async function ensureAuthEnabled(options: InitialRootOptions): Promise<void> {
  const { auth, clock, random, logger, signal } = options;
  let wasDisabled = false;
  let reported = '';
  const attempt = async (): Promise<void> => {
    if (auth.enabled) return;
    if (!wasDisabled) {
      logger.warn(
        `authentication is disabled: enabling it with root's password from ${FLAG}. ` +
          'To keep it disabled after `auth disable`, start all members without this flag',
        withReason('not-serving', {}),
      );
    }
    wasDisabled = true;
    await proposeRootAndEnable(options);
  };
  const onFailure = (error: unknown): void => {
    // An AuthError means that another member took a step first.
    if (error instanceof AuthError || messageOf(error) === reported) return;
    reported = messageOf(error);
    logger.warn(`failed to apply ${FLAG}; retrying`, withReason('not-serving', { error: reported }));
  };
  try {
    await retry(attempt, { clock, random, backoff: BACKOFF, signal, onFailure });
    if (!wasDisabled) logger.info(`authentication is already enabled; ${FLAG} changes nothing`);
  } catch (error) {
    if (!signal.aborted) throw error;
  }
}

async function proposeRootAndEnable({ auth, password, propose }: InitialRootOptions): Promise<void> {
  // A user that was created with --no-password ignores a new password, and nobody might be able to log in.
  if (auth.find(ROOT)?.noPassword === true) await propose({ authUserDelete: { name: ROOT } });
  const user = { name: ROOT, password, hashedPassword: '' };
  if (auth.find(ROOT) === undefined) await propose({ authUserAdd: { ...user, options: { noPassword: false } } });
  else await propose({ authUserChangePassword: user });
  if (!auth.roles().some(({ name }) => name === ROOT)) await propose({ authRoleAdd: { name: ROOT } });
  await propose({ authUserGrantRole: { user: ROOT, role: ROOT } });
  await propose({ authEnable: {} });
}
