/*
 * Who may read the parts of the self-report that are for administrators. No decision waits for a leader.
 */
import type { HttpRequest } from '@kontiki/daemon/http';
import type { Clock } from '@kontiki/std';
import type { Authorizer } from '../admission/authorization.js';
import type { ClientGate } from '../availability/client-gate.js';
import type { Parts } from '../member-parts.js';

/** A denial is confirmed with the leader first, and the report must not wait for one. */
const AUTHORIZATION_TIMEOUT_MS = 500;
const BASIC = 'Basic ';

export interface ReportAccessPorts {
  readonly member: Parts<'consensus'>;
  readonly gate: Pick<ClientGate, 'isOpen'>;
  readonly authorizer: Authorizer;
  /** Must use the member's own users, delay and log failures as a login does, and never reject. */
  isRootPassword(name: string, password: string, request: HttpRequest): Promise<boolean>;
  readonly clock: Pick<Clock, 'after'>;
}

/** Only where no login is possible, because a login is confirmed by a quorum, and is audited. */
export function acceptsPassword({ gate, authorizer, member: { consensus } }: ReportAccessPorts): boolean {
  return gate.isOpen && !authorizer.isOpen && !(consensus.hasLeader && consensus.servesClients);
}

export async function isAdministrator(ports: ReportAccessPorts, request: HttpRequest): Promise<boolean> {
  const { gate, authorizer, clock } = ports;
  const { authorization: token, origin } = request.headers;
  // A browser presents its certificate on behalf of any web page.
  const identity = origin === undefined ? request.identity : undefined;
  // The member does not know its cluster's users yet, but the user root is an administrator in every cluster.
  if (!gate.isOpen) return identity === 'root';
  if (authorizer.isOpen) return true;
  if (token === undefined && identity === undefined) return false;
  if (token?.startsWith(BASIC)) {
    if (origin !== undefined || !acceptsPassword(ports)) return false;
    const [name, ...rest] = Buffer.from(token.slice(BASIC.length), 'base64').toString().split(':');
    return ports.isRootPassword(name!, rest.join(':'), request);
  }
  const authorization = authorizer.create({ metadata: (key) => (key === 'token' ? token : undefined), identity });
  return new Promise((resolve) => {
    const timer = clock.after(AUTHORIZATION_TIMEOUT_MS, () => resolve(false));
    const settle = (isRoot: boolean): void => {
      timer.cancel();
      resolve(isRoot);
    };
    authorization.admit('root', undefined as never).then(
      () => settle(true),
      () => settle(false),
    );
  });
}
