import type { Key, Revisions, Store } from '@kontiki/transfer';
import { Rights } from '@kontiki/transfer';
import { type ReadonlySignal, type Signal, signal } from '@preact/signals';
import { createContext } from 'preact';
import { useContext } from 'preact/hooks';
import { Code, Gateway, type GatewayError } from '../api/gateway.js';
import { KeyStore } from '../api/key-store.js';
import { LeaseDeadlines } from '../api/leases.js';
import { readRights } from '../api/rights.js';
import { transferStore } from '../api/transfer-store.js';
import { drafts } from '../values/drafts.js';
import { Actions } from './actions.js';
import type { Login } from './kept-login.js';
import { Router } from './route.js';

/** What the server tells the page. */
interface Settings {
  readonly version: string;
  /** The name of the member that serves the page. */
  readonly member: string;
  /** Hexadecimal. */
  readonly clusterId: string;
  /** Whether the page offers no changes. */
  readonly isReadOnly: boolean;
  /** How to call `kontikictl`. */
  readonly kontikictl: string;
  /** Whether authentication was enabled when the page was loaded. */
  readonly needsLogin: boolean;
}

/** A signed token is refused after each change of users or roles. A watch has these texts with another code. */
const NEEDS_LOGIN = /user name is empty|revision of auth store is old|invalid auth token/;
const MAX_AUDITED_TIMES = 2000;

/** The connection to the member, and what all pages share. */
export class Session {
  readonly gateway: Gateway;
  readonly keys: KeyStore;
  readonly leaseDeadlines: LeaseDeadlines;
  /** Whether the member is cut off from the majority. The shell finds it out. */
  readonly isQuorumLost: Signal<boolean> = signal(false);
  /** Counts how often the member has come back, or has got its quorum back. The shell finds it out. */
  readonly recoveries: Signal<number> = signal(0);
  /** What the end of the login has interrupted. The login form shows it. */
  readonly interrupted: Signal<string> = signal('');
  readonly actions: Actions = new Actions({
    store: () => this.transferStore,
    user: () => this.#user.peek(),
    report: (error) => this.report(error),
    storage: () => localStorage,
  });
  readonly router: Router = new Router();
  readonly settings: Settings;
  readonly #revisions = signal<Revisions>({ oldest: 1, newest: 1, times: [] });
  readonly #auditedTimes = signal<ReadonlyMap<number, number>>(new Map());
  #reading: Promise<Revisions> | undefined;
  readonly #user = signal('');
  readonly #rights = signal(Rights.ALL);
  readonly #rightsChanges = signal(0);
  readonly #isLoginNeeded = signal(false);

  private constructor(gateway: Gateway, settings: Settings) {
    this.gateway = gateway;
    this.keys = new KeyStore(gateway, () => this.#rights.peek());
    this.leaseDeadlines = new LeaseDeadlines(gateway);
    this.settings = settings;
    this.#isLoginNeeded.value = settings.needsLogin;
  }

  /** @param fetcher  default: the browser's `fetch` */
  static async open(fetcher?: typeof fetch): Promise<Session> {
    const gateway = new Gateway(
      fetcher,
      (path, protocols) => new WebSocket(location.origin.replace('http', 'ws') + path, protocols),
    );
    return new Session(gateway, await gateway.file<Settings>('settings.json'));
  }

  /** Empty if nobody is logged in. */
  get user(): ReadonlySignal<string> {
    return this.#user;
  }

  /** Those of the user, as they were at the login or the last refusal. */
  get rights(): ReadonlySignal<Rights> {
    return this.#rights;
  }

  /** Counts how often they were found changed during a login: keys have to be read again. */
  get rightsChanges(): ReadonlySignal<number> {
    return this.#rightsChanges;
  }

  /** Whether the page offers to change a key, or a range. */
  canWrite(key: Key, end?: Key): boolean {
    return !this.settings.isReadOnly && this.#rights.value.canWrite(key, end);
  }

  /** Where the name of a new key begins; `undefined` if the page offers none. */
  get newKeyPrefix(): Key | undefined {
    return this.settings.isReadOnly ? undefined : this.#rights.value.firstWritable;
  }

  get transferStore(): Store {
    return transferStore(this.gateway, this.#rights.value);
  }

  get isLoginNeeded(): ReadonlySignal<boolean> {
    return this.#isLoginNeeded;
  }

  /** @throws GatewayError */
  async logIn(name: string, password: string): Promise<void> {
    await this.gateway.logIn(name, password);
    // What was left when a login ended belongs to its user.
    if (![name, ''].includes(this.#user.peek())) this.#leave();
    this.#rights.value = await readRights(this.gateway, name);
    this.#isLoginNeeded.value = false;
    this.#user.value = name;
    this.interrupted.value = '';
    this.actions.enter();
  }

  /** Goes on without a user if authentication has been disabled. @throws GatewayError */
  async checkAuthentication(signal?: AbortSignal): Promise<void> {
    if ((await this.gateway.file<Settings>('settings.json', signal)).needsLogin) return;
    this.gateway.logOut();
    this.#user.value = '';
    this.#rights.value = Rights.ALL;
    this.#isLoginNeeded.value = false;
    this.actions.enter();
  }

  /** `undefined` if nobody is logged in. */
  get login(): Login | undefined {
    const { token } = this.gateway;
    const { isRoot, permissions } = this.#rights.peek();
    if (token === undefined || this.#isLoginNeeded.peek()) return undefined;
    return { user: this.#user.peek(), token, permissions: isRoot ? undefined : permissions };
  }

  /** Continues the login of the page before a reload. If it has ended, the first call asks for another one. */
  resume({ user, token, permissions }: Login): void {
    if (!this.settings.needsLogin) return;
    this.#isLoginNeeded.value = false;
    this.gateway.token = token;
    this.#user.value = user;
    this.#rights.value = permissions === undefined ? Rights.ALL : new Rights(permissions);
    void this.readRightsAgain();
  }

  logOut(): void {
    this.#leave();
    this.gateway.logOut();
    this.#user.value = '';
    this.#isLoginNeeded.value = true;
  }

  #leave(): void {
    this.actions.leave();
    drafts.clear();
  }

  /** Asks for a login if that is what an error is about, and reads the rights again after a refusal. */
  report({ code, message }: GatewayError): void {
    if (code === Code.Unauthenticated || NEEDS_LOGIN.test(message)) this.#isLoginNeeded.value = true;
    if (code === Code.PermissionDenied) void this.readRightsAgain();
  }

  /** The user's roles may have changed. If they cannot be read, the page goes on with those that it knows. */
  async readRightsAgain(): Promise<void> {
    const user = this.#user.peek();
    if (user === '') return;
    const rights = await readRights(this.gateway, user).catch(() => undefined);
    if (rights === undefined || this.#user.peek() !== user || rights.equals(this.#rights.peek())) return;
    this.#rights.value = rights;
    this.#rightsChanges.value++;
  }

  /** As they were read last. */
  get revisions(): ReadonlySignal<Revisions> {
    return this.#revisions;
  }

  /** The milliseconds since 1970 of the revisions that were found in an audit log. All pages show the same times. */
  get auditedTimes(): ReadonlySignal<ReadonlyMap<number, number>> {
    return this.#auditedTimes;
  }

  addAuditedTimes(times: readonly (readonly [revision: number, atMs: number])[]): void {
    this.#auditedTimes.value = new Map([...this.#auditedTimes.peek(), ...times].slice(-MAX_AUDITED_TIMES));
  }

  /** Concurrent calls share one request. @throws GatewayError */
  readRevisions(): Promise<Revisions> {
    this.#reading ??= this.gateway
      .file<Revisions>('revisions.json')
      .then((revisions) => {
        // After a restore, the member's record begins anew, and revisions repeat.
        if (String(revisions.times[0]) !== String(this.#revisions.peek().times[0]))
          this.#auditedTimes.value = new Map();
        this.#revisions.value = revisions;
        return revisions;
      })
      .finally(() => {
        this.#reading = undefined;
      });
    return this.#reading;
  }
}

export const SessionContext = createContext<Session | undefined>(undefined);

export function useSession(): Session {
  return useContext(SessionContext)!;
}
