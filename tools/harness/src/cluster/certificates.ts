import { Authority, type Identity } from '../authority.js';
import type { ClientTls } from '../raw-client.js';
import type { ServerOptions } from '../server-process.js';

/** The common names in the certificates of the load's clients and of the administrator. */
export const USER = 'load';
export const ADMINISTRATOR = 'root';

const LOOPBACK = { addresses: ['127.0.0.1'], names: ['localhost'] };

type Live<T> = { -readonly [Field in keyof T]: T[Field] };

/**
 * The certificates of a cluster, its members and its clients. After a renewal, new connections use the new
 * certificates; members read theirs again when the files are written.
 */
export class Certificates {
  readonly forClients: Live<NonNullable<ServerOptions['tls']>>;
  readonly forMembers: Live<NonNullable<ServerOptions['peerTls']>>;
  readonly #authority: Authority;
  #own: Own;
  readonly #revoked: string[] = [];

  private constructor(authority: Authority, own: Own, administrator: Identity, none: Uint8Array) {
    const ca = authority.certificate;
    this.#authority = authority;
    this.#own = own;
    this.forClients = { ...own.server, ca, clients: { ...administrator, ca }, revoked: none };
    this.forMembers = { ...own.member, ca, revoked: none };
  }

  static async create(): Promise<Certificates> {
    const authority = await Authority.create('cluster');
    const administrator = await authority.issue({ commonName: ADMINISTRATOR });
    return new Certificates(authority, await issue(authority), administrator, await authority.revocationList([]));
  }

  /** The certificate and CA of the load's clients. */
  get user(): ClientTls {
    return { ...this.#own.user, ca: this.#authority.certificate };
  }

  /** The certificate of a client with another common name. */
  async forUser(commonName: string): Promise<ClientTls> {
    return { ...(await this.#authority.issue({ commonName, usages: ['client'] })), ca: this.#authority.certificate };
  }

  /** The serial number of the certificate that servers present to clients, hexadecimal. */
  get serverSerial(): string {
    return this.#own.server.serial;
  }

  /** Renews all certificates except the administrator's. @returns a function that revokes the previous ones */
  async renew(): Promise<() => Promise<void>> {
    const before = this.#own;
    this.#own = await issue(this.#authority);
    const { server, member } = this.#own;
    Object.assign(this.forClients, { cert: server.cert, key: server.key });
    Object.assign(this.forMembers, { cert: member.cert, key: member.key });
    return async () => {
      this.#revoked.push(before.user.serial, before.member.serial);
      this.forClients.revoked = await this.#authority.revocationList(this.#revoked);
      this.forMembers.revoked = this.forClients.revoked;
    };
  }
}

interface Own {
  readonly server: Identity;
  readonly member: Identity;
  readonly user: Identity;
}

async function issue(authority: Authority): Promise<Own> {
  return {
    server: await authority.issue(LOOPBACK),
    member: await authority.issue({ commonName: 'member', ...LOOPBACK }),
    user: await authority.issue({ commonName: USER, usages: ['client'] }),
  };
}
