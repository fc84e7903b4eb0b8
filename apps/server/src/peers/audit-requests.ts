/*
 * Searches of the audit logs of other members. The peer port may admit anybody, so a request has only a random ticket.
 * The asked member fetches the query for that ticket from the asking one, at its URL in the member list. Only a member
 * that has admitted the user has such a ticket, and the user's token never crosses the peer network.
 */
import { hexId, type Member } from '@kontiki/cluster';
import { onlyGet, type Routes, textResponse } from '@kontiki/daemon/http';
import type { AuditProblem, AuditSearch } from '../audit/search.js';
import type { PeerClient } from './peer-client.js';

export interface AuditRequestPorts {
  readonly memberId: bigint;
  readonly remote: Pick<PeerClient, 'text'>;
  readonly searchOwn: AuditSearch;
  members(): readonly Pick<Member, 'id' | 'peerUrls'>[];
  /** Must be unguessable. */
  createTicket(): string;
}

const SEARCH_PATH = '/members/audit';
const TICKET_PATH = '/members/audit-ticket';
const TIMEOUT_MS = 10_000;
const MAX_BYTES = 2 * 1024 * 1024;
/** The limit for each direction. */
const MAX_REQUESTS = 32;

export class AuditRequests {
  readonly #ports: AuditRequestPorts;
  /** The searches in progress, by ticket. */
  readonly #asked = new Map<string, { readonly member: string; query: string | undefined }>();
  #answering = 0;

  constructor(ports: AuditRequestPorts) {
    this.#ports = ports;
  }

  /** For the peer port. */
  get routes(): Routes {
    const respond = (body: string | undefined) =>
      body === undefined
        ? textResponse(403, 'no member has confirmed this search')
        : { status: 200, headers: {}, body };
    return new Map([
      [SEARCH_PATH, onlyGet(async ({ query }) => respond(await this.#answer(query)))],
      [TICKET_PATH, onlyGet(({ query }) => respond(this.#redeem(query)))],
    ]);
  }

  /**
   * Searches the log of the query's `member`, by default this one. The caller must have authorized the user.
   * @returns an `AuditPage` or an `AuditProblem`, as JSON
   */
  async search(query: URLSearchParams): Promise<string> {
    const own = hexId(this.#ports.memberId);
    const member = query.get('member') ?? own;
    if (member === own) return JSON.stringify(await this.#ports.searchOwn(query));
    if (this.#asked.size === MAX_REQUESTS) return problemText('busy');
    const ticket = this.#ports.createTicket();
    this.#asked.set(ticket, { member, query: String(query) });
    try {
      return (await this.#get(member, SEARCH_PATH, ticket)) ?? problemText('unsupported');
    } catch {
      return problemText('unreachable');
    } finally {
      this.#asked.delete(ticket);
    }
  }

  async #answer(request: URLSearchParams): Promise<string | undefined> {
    if (this.#answering === MAX_REQUESTS) return problemText('busy');
    this.#answering++;
    const confirmed = await this.#get(request.get('from'), TICKET_PATH, request.get('ticket') ?? '').catch(() => '');
    this.#answering--;
    const query = new URLSearchParams(confirmed);
    // Another program at a member's address may respond with 200 to any request.
    if (query.get('member') !== hexId(this.#ports.memberId)) return undefined;
    return JSON.stringify(await this.#ports.searchOwn(query));
  }

  /** A ticket is valid once, and only for the member that it was sent to. */
  #redeem(request: URLSearchParams): string | undefined {
    const asked = this.#asked.get(request.get('ticket') ?? '');
    if (asked?.member !== request.get('from')) return undefined;
    const { query } = asked;
    asked.query = undefined;
    return query;
  }

  #get(member: string | null, path: string, ticket: string): Promise<string | undefined> {
    const peerUrls = this.#ports.members().find(({ id }) => hexId(id) === member)?.peerUrls ?? [];
    const query = new URLSearchParams({ from: hexId(this.#ports.memberId), ticket });
    return this.#ports.remote.text(peerUrls, `${path}?${query}`, { timeoutMs: TIMEOUT_MS, maxBytes: MAX_BYTES });
  }
}

function problemText(problem: AuditProblem['problem']): string {
  return JSON.stringify({ problem });
}
