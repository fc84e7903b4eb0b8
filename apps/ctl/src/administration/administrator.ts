import { type DeepPartial, type MethodDefinition, rpc } from '@kontiki/proto';
import { routeOf } from '../certificates/routes.js';
import { checkAdminExpiry } from '../cluster-folder/admin-expiry.js';
import type { ClusterFolder } from '../cluster-folder/cluster-folder.js';
import { ADMIN } from '../cluster-folder/names.js';
import type { Invocation } from '../command-line/command.js';
import type { MemberUrls } from '../formats/member-address.js';
import type { Host } from '../process/host.js';
import { Log } from '../process/log.js';
import { CallError } from '../session/call-error.js';
import { failedWith } from '../session/error-kinds.js';
import { Session } from '../session/session.js';
import { limitsOf, readTls, type Settings } from '../session/settings.js';

const RETRY_MS = 500;
const MAX_RETRIES = 30;
/** The client's own warning would advise flags that do not apply here. */
const SILENT = new Log({ write: () => {} });

/** For an attempt that has reached no member: a sentence, unless it went through SSH already. */
export function tunnelHint(urls: readonly string[]): readonly string[] {
  const isDirect = urls.every((url) => routeOf(url) === undefined);
  return isDirect ? ['If this machine reaches only port 22 of the members, add --ssh.'] : [];
}

/** For members that run and have no leader. */
export function leaderRemedy(addHost: string): string {
  return `start a majority of the members, and open their peer ports. After a restore, check that its peer URLs began with https://. ${sourceAddressRemedy(addHost)}`;
}

/** Only the log of a peer has the address that it sees. */
export function sourceAddressRemedy(addHost: string): string {
  return (
    'Peers admit a member only from an address of its ' +
    `certificate: if a member's log has "rejected connection" with such an address, run \`${addHost}\` for the ` +
    'member that has it, and copy its certificate'
  );
}

export interface MemberLimits {
  /** Of one call. */
  readonly timeoutMs: number;
  readonly limits: ReturnType<typeof limitsOf>;
}

/** A connection to the members of a folder, as root. */
export class Administrator implements AsyncDisposable {
  readonly settings: Settings;
  readonly #session: Session;
  readonly #host: Host;
  readonly #folder: ClusterFolder;
  readonly #timeoutMs: number;

  private constructor(session: Session, host: Host, folder: ClusterFolder, timeoutMs: number) {
    this.#timeoutMs = timeoutMs;
    this.settings = session.settings;
    this.#session = session;
    this.#host = host;
    this.#folder = folder;
  }

  /** To all members, with the limits of the flags. */
  static connect({ flags, host }: Invocation, folder: ClusterFolder): Promise<Administrator> {
    const endpoints = folder.state.members.map(({ clientUrl }) => clientUrl);
    return Administrator.open(host, folder, {
      endpoints,
      limits: limitsOf(flags),
      timeoutMs: flags.number('command-timeout'),
    });
  }

  static async open(
    host: Host,
    folder: ClusterFolder,
    { endpoints, limits, timeoutMs }: MemberLimits & Pick<Settings, 'endpoints'>,
  ): Promise<Administrator> {
    await checkAdminExpiry(folder);
    const { certFile, keyFile, caFile } = folder.holder(ADMIN, 'client');
    const tls = readTls({ cert: certFile, key: keyFile, ca: caFile, isInsecure: false });
    const session = await Session.open({ ...limits, endpoints, tls, credentials: undefined }, SILENT);
    return new Administrator(session, host, folder, timeoutMs);
  }

  /** @throws CallError if the cluster refuses; Error with the reason if no member answers */
  async call<Request, Response>(
    method: MethodDefinition<Request, Response>,
    request: DeepPartial<Request>,
    timeoutMs: number = this.#timeoutMs,
  ): Promise<Response> {
    for (let retries = 0; ; retries++) {
      try {
        return await this.#session.call(method, request, { timeoutMs });
      } catch (cause) {
        if (!(cause instanceof CallError)) throw cause;
        if (cause.obstacle !== undefined) {
          const addHost = this.#folder.command('cert renew NAME --add-host ADDRESS');
          const remedy = `Run \`${this.#folder.command('cert check')}\`; ${leaderRemedy(addHost)}.`;
          const lines = [cause.obstacle, ...tunnelHint(this.settings.endpoints), remedy];
          throw new Error(`the cluster has not answered: ${lines.join('\n')}`, { cause });
        }
        // A member that has not applied the latest change of authentication refuses the call as with a stale token.
        if (!failedWith(cause, 'not-ready', 'stale-token') || retries === MAX_RETRIES) throw cause;
        await this.#host.sleep(RETRY_MS);
      }
    }
  }

  /** As a majority knows them. */
  async members(timeoutMs?: number): Promise<readonly rpc.Member[]> {
    return (await this.call(rpc.ClusterDefinition.methods.memberList, { linearizable: true }, timeoutMs)).members;
  }

  /** The URLs of the present members. One that has not started is known only if it was added with the folder. */
  async memberUrls(): Promise<readonly MemberUrls[]> {
    return (await this.members()).flatMap(({ name, clientURLs: [clientUrl], peerURLs }) =>
      clientUrl === undefined
        ? this.#folder.state.members.filter(({ peerUrl }) => peerURLs.includes(peerUrl))
        : [{ name, clientUrl, peerUrl: peerURLs[0]! }],
    );
  }

  async isAuthEnabled(): Promise<boolean> {
    return (await this.call(rpc.AuthDefinition.methods.authStatus, {})).enabled;
  }

  async users(): Promise<readonly string[]> {
    return (await this.call(rpc.AuthDefinition.methods.userList, {})).users;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#session[Symbol.asyncDispose]();
  }
}
