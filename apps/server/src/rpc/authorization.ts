import { AuthError, type Identity } from '@kontiki/auth';
import { type AccessRule, CallerPermissions, checkRule } from '@kontiki/rules';
import type { Parts } from '../member-parts.js';

/** Optional prefix of a token, as in HTTP. */
const BEARER = 'Bearer ';

/** The credentials presented with a call. */
export interface CallCredentials {
  /** First value of a metadata key. */
  metadata(key: string): string | undefined;
  /** Common name of the verified client certificate of the connection. */
  readonly identity: string | undefined;
}

export type AuthorizerDependencies = Parts<'consensus' | 'leases' | 'auth' | 'users'>;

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
    try {
      await this.#authorize(rule, request);
    } catch (error) {
      if (!(error instanceof AuthError)) throw error;
      // Another member may have issued the token or granted the permission, and the entry is not applied here yet.
      await this.#member.consensus.readBarrier();
      await this.#authorize(rule, request);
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

  async #authorize<Request>(rule: AccessRule<Request>, request: Request): Promise<void> {
    const { auth, users } = this.#member;
    if (!auth.enabled || rule === 'anyone') return;
    this.#by = await users.identify({ token: this.#token, commonName: this.#commonName });
    checkRule(rule, new CallerPermissions(this.#member, this.#by), request);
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
    return this.#credentials.metadata('grpcgateway-accept') === undefined ? this.#credentials.identity : undefined;
  }
}
