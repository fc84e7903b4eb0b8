import { Authenticator, type AuthState, type Identity, type Passwords } from '@kontiki/auth';
import { PASSWORD_BYTES_MAX } from '@kontiki/auth/internal';
import { type JwtTokens, SimpleTokens } from '@kontiki/auth/node';
import type { rpc } from '@kontiki/proto';
import { RaftError } from '@kontiki/raft';
import type { Reply, Request } from '@kontiki/rules';
import { type Clock, Semaphore } from '@kontiki/std';
import { filesLostError, ServerError } from '../errors.js';
import { checkAuthRequest, emptyPasswordError, givenHash, isEmptyPassword } from './auth-requests.js';
import type { Origin } from './propose.js';

/** Per address. All clients behind a proxy or NAT log in at once after a restart. */
const MAX_WAITING_LOGINS = 10_000;
/** New passwords reach the hasher a few at a time. Many would fill its short queue, which logins need too. */
const MAX_RUNNING_HASHES = 4;
const MAX_PENDING_HASHES = 10_000;

export interface UserAuthenticationOptions {
  /** Must not reject. Default: no. */
  hasEtcdMember?(): Promise<boolean>;
  /** Whether raft has stopped because the member has lost its files. Default: no. */
  hasLostFiles?(): boolean;
  isOnlyVoter?(): boolean;
  readonly auth: AuthState;
  readonly passwords: Passwords;
  readonly tokens: SimpleTokens;
  /** Replaces the simple tokens if it is set. */
  readonly jwt: JwtTokens | undefined;
  readonly clock: Clock;
  /** Index of the last applied entry. */
  readonly applied: { readonly value: number };
  /** Resolves when every write acknowledged before this call is applied on this member. */
  readBarrier(): Promise<void>;
  propose(request: Request, origin?: Origin): Promise<Reply>;
}

/** Credentials of a call. */
export interface PresentedCredentials {
  readonly token: string | undefined;
  /** Common name of the client certificate, if it is accepted as a user name. */
  readonly commonName: string | undefined;
  /** Stands for the connection of the call, if it has one. */
  readonly connection?: object | undefined;
}

/** The caller of a request about users and roles. */
interface ManagingOrigin extends Origin {
  /** @throws AuthError if the caller has lost its permission since the call was admitted */
  reauthorize?(): void;
}

/** Logins, tokens, and changes of users and roles. */
export class UserAuthentication {
  readonly #options: UserAuthenticationOptions;
  readonly #authenticator: Authenticator;
  readonly #hashing = new Semaphore(MAX_RUNNING_HASHES);
  #pendingHashes = 0;
  #isClosed = false;

  constructor(options: UserAuthenticationOptions) {
    this.#options = options;
    const { auth: state, clock } = options;
    const passwords = withoutEmptyLogins(options.passwords);
    this.#authenticator = new Authenticator({ state, passwords, clock, maxWaiting: MAX_WAITING_LOGINS });
  }

  get state(): AuthState {
    return this.#options.auth;
  }

  exists(name: string): boolean {
    return this.#options.auth.find(name) !== undefined;
  }

  /**
   * Identifies the caller; `undefined` if there are no credentials. Synchronous unless another member has just issued
   * the token, or its signature is not verified yet.
   * @throws AuthError INVALID_TOKEN
   */
  identify({ token, commonName, connection }: PresentedCredentials): Identity | undefined | Promise<Identity> {
    const { auth, tokens, jwt, applied } = this.#options;
    if (token === undefined)
      return commonName === undefined ? undefined : { user: commonName, revision: auth.revision };
    if (jwt !== undefined) {
      const signed = jwt.identify(token, auth.revision, connection);
      return signed instanceof Promise ? signed.then((each) => this.#unlessRevoked(each)) : this.#unlessRevoked(signed);
    }
    const issuedAt = SimpleTokens.logIndexOf(token);
    // Another member issued it, and the entry is not applied here yet.
    if (issuedAt !== undefined && issuedAt > applied.value) return this.#identifyLater(token);
    return tokens.identify(token, auth.revision, connection);
  }

  /**
   * Checks a password and issues a token.
   * @param address  of the client; failed attempts are delayed per address
   * @throws AuthError NOT_ENABLED, AUTHENTICATION_FAILED, TRY_LATER; ServerError if the read barrier or the proposal
   *   fails
   */
  async login(
    { name, password }: rpc.AuthenticateRequest,
    address: string,
    isAbandoned?: () => boolean,
  ): Promise<{ token: string; reply: Reply }> {
    const { auth, tokens, jwt, readBarrier } = this.#options;
    if (this.#options.hasLostFiles?.()) {
      const identity = await this.#authenticator.authenticate(name, password, address, isAbandoned);
      return { token: await this.#issueWithoutLog(identity), reply: { header: undefined } };
    }
    await readBarrier();
    for (;;) {
      const identity = await this.#authenticator.authenticate(name, password, address, isAbandoned);
      if (jwt !== undefined) {
        // Members need no entry to know the token. It has the revision of the password, so a later change revokes it.
        if (identity.revision !== auth.revision) continue;
        return { token: await jwt.issue(identity), reply: { header: undefined } };
      }
      const draft = tokens.createPending();
      // A member of etcd knows only tokens whose secret is in the log.
      const isShared = (await this.#options.hasEtcdMember?.()) === true;
      const authenticate = { name, password: '', simpleToken: isShared ? draft.secret : draft.digest };
      const reply = (await this.#proposeTwice({ authenticate })) as rpc.AuthenticateResponse;
      // The password may have changed while it was being checked.
      if (identity.revision !== auth.revision) continue;
      // The tokens of etcd end in the index of the entry before.
      return { token: `${draft.secret}.${SimpleTokens.logIndexOf(reply.token)! - Number(isShared)}`, reply };
    }
  }

  /**
   * Whether the user has the role root, by this member's own data, which may be outdated. It issues no token.
   * @throws AuthError NOT_ENABLED, AUTHENTICATION_FAILED, TRY_LATER
   */
  async isRootPassword(name: string, password: string, address: string, isAbandoned: () => boolean): Promise<boolean> {
    const { auth } = this.#options;
    const { revision } = await this.#authenticator.authenticate(name, password, address, isAbandoned);
    return revision === auth.revision && auth.user(name).roles.includes('root');
  }

  /**
   * Handles all requests about users and roles. Replaces passwords by their hashes, so that they are never written to
   * the log.
   */
  async manage(request: Request, origin: ManagingOrigin | undefined): Promise<Reply> {
    const { propose } = this.#options;
    const { authUserAdd, authUserChangePassword } = request;
    checkAuthRequest(request);
    if (authUserAdd?.options?.noPassword === true) {
      return propose({ authUserAdd: { ...authUserAdd, password: '', hashedPassword: '' } }, origin);
    }
    if (authUserAdd !== undefined) return propose({ authUserAdd: await this.#hashed(authUserAdd, origin) }, origin);
    if (authUserChangePassword !== undefined) {
      return propose({ authUserChangePassword: await this.#hashed(authUserChangePassword, origin) }, origin);
    }
    return propose(request, origin);
  }

  /** Identity of proposals that this member makes by itself; `undefined` while authentication is disabled. */
  get itself(): Identity | undefined {
    const { enabled, revision } = this.#options.auth;
    return enabled ? { user: 'root', revision } : undefined;
  }

  close(): Promise<void> {
    this.#isClosed = true;
    return this.#options.passwords.close();
  }

  /**
   * Lets an administrator save a snapshot of a member that has left raft. Other members do not know such a simple token,
   * and check the revision of a JWT against their own users.
   */
  async #issueWithoutLog(identity: Identity): Promise<string> {
    const { auth, tokens, jwt, applied, isOnlyVoter } = this.#options;
    if (!isOnlyVoter?.() && !auth.user(identity.user).roles.includes('root')) throw filesLostError();
    if (jwt !== undefined) return jwt.issue(identity);
    const { secret, digest } = tokens.createPending();
    tokens.issue(identity.user, digest, applied.value);
    return `${secret}.${applied.value}`;
  }

  /**
   * Proposes again when the leader has changed, because some clients take a failed login for final. At worst there is a token that
   * nobody has.
   */
  async #proposeTwice(request: Request): Promise<Reply> {
    const { propose } = this.#options;
    try {
      return await propose(request);
    } catch (error) {
      if (!(error instanceof ServerError)) throw error;
      const hasLostLeader = error.cause instanceof RaftError && error.cause.code === 'LEADER_CHANGED';
      if (!hasLostLeader && error.condition !== 'TimeoutDueToLeaderFail') throw error;
      return await propose(request);
    }
  }

  /**
   * Refuses a JWT from before its user's password change or deletion. This is decided at admission, because etcd
   * applies administrative entries regardless of the revision of their token.
   */
  #unlessRevoked(identity: Identity): Identity {
    const { auth } = this.#options;
    if (identity.revision < auth.revision) auth.checkSession(identity);
    return identity;
  }

  async #identifyLater(token: string): Promise<Identity> {
    const { auth, tokens, readBarrier } = this.#options;
    await readBarrier();
    return tokens.identify(token, auth.revision);
  }

  async #hashed<R extends { readonly password: string; readonly hashedPassword: string }>(
    request: R,
    origin: ManagingOrigin | undefined,
  ): Promise<R> {
    if (Buffer.byteLength(request.password) > PASSWORD_BYTES_MAX) throw new ServerError('PasswordTooLong');
    const { passwords } = this.#options;
    const given = isEmptyPassword(request.password) ? givenHash(request.hashedPassword) : undefined;
    const hash = await this.#hashInTurn(origin, async () => {
      if (given === undefined) return passwords.hash(request.password);
      if (await passwords.verify('', given)) throw emptyPasswordError();
      return given;
    });
    // Hashes wait in a queue, so the caller's token may have been revoked meanwhile.
    origin?.reauthorize?.();
    return { ...request, password: '', hashedPassword: btoa(hash) };
  }

  async #hashInTurn(origin: Origin | undefined, hash: () => Promise<string>): Promise<string> {
    if (this.#pendingHashes >= MAX_PENDING_HASHES) throw new ServerError('RequestTooManyRequests');
    this.#pendingHashes++;
    try {
      return await this.#hashing.run(() => {
        if (this.#isClosed) throw new ServerError('Stopped');
        if (origin?.cancelled === true) throw new ServerError('Canceled');
        return hash();
      });
    } finally {
      this.#pendingHashes--;
    }
  }
}

/** Makes the empty password wrong for every user, also for one who was stored with it. Clients get the usual error. */
function withoutEmptyLogins(passwords: Passwords): Passwords {
  return {
    hash: (password) => passwords.hash(password),
    // bcrypt ignores the rest of a longer password.
    verify: async (password, hash) =>
      !isEmptyPassword(password.slice(0, PASSWORD_BYTES_MAX)) && passwords.verify(password, hash),
    close: () => passwords.close(),
  };
}
