import { AuthError, type Identity } from '@kontiki/auth';
import { type AccessRule, CallerPermissions, checkRule } from '@kontiki/rules';
import type { Parts } from '../member-parts.js';

/** Optional prefix of a token, as in HTTP. */
const BEARER = 'Bearer ';

/** The credentials presented with a call. */
export interface CallCredentials {
  /** First value of a metadata key. */
  metadata(key: string): string | undefined;
  /** The user that the client certificate of the connection logs in as. */
  readonly identity: string | undefined;
  /** Equal (`===`) for all calls of a connection. */
  readonly client?: unknown;
}

export type AuthorizerDependencies = Parts<'consensus' | 'leases' | 'auth' | 'users' | 'store'>;

/** Creates the authorization of each call. */
export interface Authorizer {
  /** Whether authentication is disabled, so that calls need no authorization. */
  readonly isOpen: boolean;
  create(credentials: CallCredentials): CallAuthorization;
}

export function createAuthorizer(member: AuthorizerDependencies): Authorizer {
  return {
    get isOpen() {
      return !member.auth.enabled;
    },
    create: (credentials) => new CallAuthorization(member, credentials),
  };
}

/** Authenticates and authorizes one call: before it is handled, and again before results are sent. */
export class CallAuthorization {
  readonly #member: AuthorizerDependencies;
  readonly #credentials: CallCredentials;
  #by: Identity | undefined;

  constructor(member: AuthorizerDependencies, credentials: CallCredentials) {
    this.#member = member;
    this.#credentials = credentials;
  }

  /** The authenticated caller; `undefined` before {@link admit} and while authentication is disabled. */
  get by(): Identity | undefined {
    return this.#by;
  }

  /** Resolves if the caller is permitted to make the request. @throws AuthError */
  async admit<Request>(rule: AccessRule<Request>, request: Request): Promise<void> {
    await this.decide(rule, request);
  }

  /** Like {@link admit}, but synchronous if the caller is known here and permitted. @returns a promise, which may reject, otherwise */
  decide<Request>(rule: AccessRule<Request>, request: Request): Promise<void> | undefined {
    try {
      return this.#authorize(rule, request)?.catch((error) => this.#authorizeAgain(rule, request, error));
    } catch (error) {
      return this.#authorizeAgain(rule, request, error);
    }
  }

  /** Checks the permissions again, synchronously before results are sent. @throws AuthError */
  mustStill<Request>(rule: AccessRule<Request>, request: Request): void {
    if (this.#member.auth.enabled)
      checkRule(rule, new CallerPermissions(this.#member, this.#currentIdentity, true), request);
  }

  /**
   * A token is valid for the auth revision at which it was checked. A certificate stays valid when users or roles
   * change.
   */
  get #currentIdentity(): Identity | undefined {
    const by = this.#by;
    return by === undefined || this.#token !== undefined ? by : { ...by, revision: this.#member.auth.revision };
  }

  #authorize<Request>(rule: AccessRule<Request>, request: Request): Promise<void> | undefined {
    const { auth, users } = this.#member;
    if (!auth.enabled || rule === 'anyone') return undefined;
    const { client } = this.#credentials;
    const connection = typeof client === 'object' && client !== null ? client : undefined;
    const by = users.identify({ token: this.#token, commonName: this.#commonName, connection });
    if (by instanceof Promise) return by.then((identity) => this.#check(identity, rule, request));
    return this.#check(by, rule, request);
  }

  async #authorizeAgain<Request>(rule: AccessRule<Request>, request: Request, error: unknown): Promise<void> {
    if (!(error instanceof AuthError)) throw error;
    // Without a quorum, an operator who has forgotten to log in would see only a timeout.
    if (error.code === 'ANONYMOUS' && !this.#member.consensus.hasLeader) throw error;
    // Another member may have issued the token or granted the permission, and the entry is not applied here yet.
    await this.#member.consensus.readBarrier();
    await this.#authorize(rule, request);
  }

  #check<Request>(by: Identity | undefined, rule: AccessRule<Request>, request: Request): Promise<void> | undefined {
    this.#by = by;
    const caller = new CallerPermissions(this.#member, by);
    const { paused } = this.#member.store;
    // Access to a lease depends on its keys, which are unknown while a snapshot is loaded.
    if (paused !== undefined && !caller.hasRole('root')) return paused.then(() => this.#authorize(rule, request));
    checkRule(rule, caller, request);
    return undefined;
  }

  get #token(): string | undefined {
    const token = this.#credentials.metadata('token') ?? this.#credentials.metadata('authorization');
    return token?.startsWith(BEARER) ? token.slice(BEARER.length) : token;
  }

  /**
   * Calls through a gateway have the certificate of the gateway, which does not authenticate the caller
   * (CVE-2018-16886).
   */
  get #commonName(): string | undefined {
    const { identity } = this.#credentials;
    return identity !== undefined && this.#credentials.metadata('grpcgateway-accept') === undefined
      ? identity
      : undefined;
  }
}
