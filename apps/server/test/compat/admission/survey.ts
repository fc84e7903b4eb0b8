/** Asks a deployment everything: with all credentials on all ways in, before and after authentication is enabled. */
import { auth, rpc } from '@kontiki/proto';
import { Caller, type Outcome, SERVED } from './caller.js';
import { CREDENTIALS, type Credentials, type Keys } from './credentials.js';
import type { Deployment } from './deployment.js';
import { call, KEY, logIn, type Visit, type WayIn } from './ways-in.js';

export interface Question extends Credentials {
  readonly isAuthEnabled: boolean;
  readonly way: string;
}

const PASSWORD = 'secret';
/** One way for each listener and protocol is also asked while authentication is disabled. */
const ASKED_TWICE = /( get|client watch|WebSocket|keys\.json.*|promote)$/;

/** @returns the answers, by the JSON of their {@link Question} */
export async function survey(deployment: Deployment, ways: readonly WayIn[], keys: Keys): Promise<Map<string, string>> {
  const { urls } = deployment;
  let clusterId = '';
  const callers = new Map([...keys.contexts].map(([name, context]) => [name, new Caller(context)]));
  const administrator: Visit = { caller: callers.get('root')!, url: urls.client!, token: undefined, clusterId };
  const answers = new Map<string, string>();
  const tokens = new Map<Credentials['login'], string>([['invalid token', 'invalid.1']]);

  async function askAll({ certificate, login }: Credentials, isAuthEnabled: boolean): Promise<void> {
    const logins = new Map<string, Outcome<string>>();
    for (const way of ways) {
      const url = urls[way.listener];
      if (url === undefined || (login !== 'none' && way.login === undefined)) continue;
      // Where no certificate is requested, the holders of the least and of the most stand for all.
      const standsForAll = certificate === 'none' || (certificate === 'root' && login === 'none');
      if (!standsForAll && !deployment.checksCertificates(way.listener)) continue;
      if (!isAuthEnabled && !ASKED_TWICE.test(way.name)) continue;
      const visit = { caller: callers.get(certificate)!, url, token: tokens.get(login), clusterId };
      let session: Outcome<string> | undefined;
      if (login.endsWith('password')) {
        if (way.login !== 'grpc' && way.login !== 'gateway') continue;
        const [name, password] = login === 'password' ? ['ann', PASSWORD] : ['root', 'wrong'];
        session = logins.get(way.listener) ?? (await logIn(visit, way.login, name, password));
        logins.set(way.listener, session);
      }
      const isRefused = session !== undefined && session.answer !== SERVED;
      const answer = isRefused ? session!.answer : await way.ask({ ...visit, token: session?.body ?? visit.token });
      answers.set(JSON.stringify({ way: way.name, certificate, login, isAuthEnabled } satisfies Question), answer);
    }
  }

  async function askEverybody(credentials: readonly Credentials[], isAuthEnabled: boolean): Promise<void> {
    await Promise.all(
      [...callers.keys()].map(async (name) => {
        for (const each of credentials) if (each.certificate === name) await askAll(each, isAuthEnabled);
      }),
    );
  }

  try {
    await createUsers(administrator);
    const status = await must(call(administrator, rpc.MaintenanceDefinition.methods.status, {}));
    clusterId = rpc.StatusResponse.decode(status).header!.clusterId.toString(16);
    // Nobody can get a token yet.
    await askEverybody(
      CREDENTIALS.filter(({ login }) => !login.startsWith('token of')),
      false,
    );
    await must(call(administrator, rpc.AuthDefinition.methods.authEnable, {}));
    for (const name of ['root', 'ann'] as const) {
      tokens.set(`token of ${name}`, await must(logIn(administrator, 'grpc', name, PASSWORD)));
    }
    await askEverybody(CREDENTIALS, true);
    return answers;
  } finally {
    for (const caller of callers.values()) caller.close();
  }
}

async function createUsers(visit: Visit): Promise<void> {
  const { roleAdd, userAdd, userGrantRole, roleGrantPermission } = rpc.AuthDefinition.methods;
  for (const name of ['root', 'ann']) {
    await must(call(visit, roleAdd, { name }));
    await must(call(visit, userAdd, { name, password: PASSWORD }));
    await must(call(visit, userGrantRole, { user: name, role: name }));
  }
  // With the keys below it, which the console lists.
  const perm = { permType: auth.Permission_Type.READ, key: KEY, rangeEnd: Buffer.from('b') };
  await must(call(visit, roleGrantPermission, { name: 'ann', perm }));
  await must(call(visit, rpc.LeaseDefinition.methods.leaseGrant, { ID: 1n, TTL: 3600 }));
}

async function must<Body>(outcome: Promise<Outcome<Body>>): Promise<Body> {
  const { answer, body } = await outcome;
  if (answer !== SERVED) throw new Error(`the administrator got: ${answer}`);
  return body!;
}
