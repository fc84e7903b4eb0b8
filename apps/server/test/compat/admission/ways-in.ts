/** The requests that each caller makes. `ann` may read the key `a`; the others need `root`, or any user. */
import { rpc } from '@kontiki/proto';
import { type Caller, type Outcome, SERVED } from './caller.js';
import type { Listener } from './deployment.js';

export interface Visit {
  readonly caller: Caller;
  readonly url: string;
  readonly token: string | undefined;
  /** In hexadecimal. */
  readonly clusterId: string;
}

export interface WayIn {
  readonly name: string;
  readonly listener: Listener;
  /** How a password is exchanged for a token there; `undefined` if the way takes no login. */
  readonly login: 'grpc' | 'gateway' | 'token only' | undefined;
  ask(visit: Visit): Promise<string>;
}

interface Method<Request> {
  readonly path: string;
  readonly requestType: { fromPartial(request: Request): unknown; encode(message: never): { finish(): Uint8Array } };
}

export const KEY: Buffer = Buffer.from('a');
const JSON_KEY = KEY.toString('base64');
const { KVDefinition, AuthDefinition, MaintenanceDefinition, LeaseDefinition, WatchDefinition } = rpc;

export function call<Request>(
  { caller, url, token }: Visit,
  { path, requestType }: Method<Request>,
  request: NoInfer<Request>,
): Promise<Outcome<Uint8Array>> {
  return caller.grpc(url, path, requestType.encode(requestType.fromPartial(request) as never).finish(), token);
}

/** Resolves with the token as body. */
export async function logIn(
  visit: Visit,
  by: 'grpc' | 'gateway',
  name: string,
  password: string,
): Promise<Outcome<string>> {
  if (by === 'gateway') {
    const { answer, body } = await visit.caller.http(visit.url, '/v3/auth/authenticate', { name, password });
    return answer === SERVED ? { answer, body: JSON.parse(body!).token } : { answer };
  }
  const { answer, body } = await call(visit, AuthDefinition.methods.authenticate, { name, password });
  return body === undefined ? { answer } : { answer, body: rpc.AuthenticateResponse.decode(body).token };
}

const unary =
  <Request>(method: Method<Request>, request: NoInfer<Request>): WayIn['ask'] =>
  async (visit) =>
    (await call(visit, method, request)).answer;

const GRPC = {
  get: unary(KVDefinition.methods.range, { key: KEY }),
  'user list': unary(AuthDefinition.methods.userList, {}),
  async watch(visit) {
    const create = { requestUnion: { $case: 'createRequest', value: { key: KEY } } } as const;
    const { answer, body } = await call(visit, WatchDefinition.methods.watch, create);
    return (body && rpc.WatchResponse.decode(body).cancelReason) || answer;
  },
  put: unary(KVDefinition.methods.put, { key: Buffer.from('b') }),
  status: unary(MaintenanceDefinition.methods.status, {}),
  'member list': unary(rpc.ClusterDefinition.methods.memberList, {}),
  'alarm list': unary(MaintenanceDefinition.methods.alarm, {}),
  'keep alive': unary(LeaseDefinition.methods.leaseKeepAlive, { ID: 1n }),
} satisfies Record<string, WayIn['ask']>;

const http =
  (path: string, body?: object, headers: Record<string, string> = {}): WayIn['ask'] =>
  async ({ caller, url, token }) => {
    const outcome = await caller.http(url, path, body, {
      ...headers,
      ...(token !== undefined && { authorization: token }),
    });
    return path === '/v3/watch' ? watchAnswer(outcome) : outcome.answer;
  };

function watchAnswer({ answer, body }: Outcome<string>): string {
  if (answer !== SERVED) return answer;
  if (!body!.startsWith('{')) return body!;
  const { result, error, message } = JSON.parse(body!);
  return error?.message ?? message ?? result.cancel_reason ?? SERVED;
}

/** No member has that id, which those who are let in hear. @param namesCluster  as members of Kontiki do */
const promote =
  (namesCluster: boolean): WayIn['ask'] =>
  async (visit) => {
    const headers = namesCluster ? { 'x-etcd-cluster-id': visit.clusterId } : {};
    const answer = await http('/members/promote/1', {}, headers)(visit);
    // etcd gives no reason.
    return answer
      .replace(/^HTTP 404 .*not found$/, SERVED)
      .replace(/^HTTP 500 etcdserver: (user name|permission|invalid auth).*/, 'HTTP 500 Internal Server Error');
  };

const WATCH = { create_request: { key: JSON_KEY } };

function ways(listener: Listener, login: WayIn['login'], asks: Readonly<Record<string, WayIn['ask']>>): WayIn[] {
  return Object.entries(asks).map(([name, ask]) => ({ name: `${listener} ${name}`, listener, login, ask }));
}

const MONITORING = { '/metrics': http('/metrics'), '/health': http('/health') };

export const WAYS_IN: readonly WayIn[] = [
  ...ways('client', 'grpc', GRPC),
  ...ways('http', 'gateway', {
    get: http('/v3/kv/range', { key: JSON_KEY }),
    'user list': http('/v3/auth/user/list', {}),
    watch: http('/v3/watch', WATCH),
    WebSocket: async ({ caller, url, token }) => watchAnswer(await caller.webSocket(url, '/v3/watch', WATCH, token)),
  }),
  ...ways('http', undefined, MONITORING),
  ...ways('metrics', undefined, { ...MONITORING, get: http('/v3/kv/range', { key: JSON_KEY }) }),
  ...ways('peer', undefined, { ...MONITORING, '/members': http('/members'), '/raft': http('/raft/probing') }),
  ...ways('peer', 'token only', { promote: promote(false), 'promote as a member': promote(true) }),
  ...ways('grpc-proxy', 'grpc', { get: GRPC.get, 'user list': GRPC['user list'], watch: GRPC.watch }),
  ...ways('grpc-proxy', undefined, { '/health': MONITORING['/health'], '/proxy/metrics': http('/proxy/metrics') }),
  ...ways('proxy-metrics', undefined, { '/proxy/metrics': http('/proxy/metrics') }),
  ...ways('gateway-proxy', 'grpc', { get: GRPC.get, 'user list': GRPC['user list'] }),
];

/** etcd has no console. Each of its routes must answer as Kontiki does to the way that it `follows`. */
export const CONSOLE_WAYS: readonly (WayIn & { readonly follows: string })[] = (
  [
    [`keys.json?prefix=${JSON_KEY}`, 'gateway', 'http get'],
    ['slow.json', 'gateway', 'http user list'],
    ['audit.json', 'gateway', 'http user list'],
    ...['', 'settings.json', 'members.json', 'load.json', 'revisions.json'].map(
      (file) => [file, undefined, 'http /metrics'] as const,
    ),
  ] as const
).map(([file, login, follows]) => ({
  name: `console ${file}`,
  listener: 'http',
  login,
  ask: http(`/console/${file}`),
  follows,
}));
