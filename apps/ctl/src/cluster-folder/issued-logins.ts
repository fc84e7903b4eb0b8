/*
 * A user is only a name, so every certificate with that name logs in for as long as its CA is trusted. cluster.json
 * records the names that each CA has signed, because the folder of a client may be deleted.
 */
import { commonNameOf, readCertificates } from '@kontiki/daemon/tls';
import type { ClusterFolder, State } from './cluster-folder.js';

/** Whether a CA that is still trusted is known to have signed a certificate for this user. */
export function wasIssued({ trusted, logins }: State, user: string): boolean {
  return trusted.some((number) => logins?.[number]?.includes(user));
}

/** The record after a CA has signed for the present clients of the folder, and for `added`. */
export async function loginsWith(
  folder: ClusterFolder,
  authority: number,
  ...added: readonly string[]
): Promise<NonNullable<State['logins']>> {
  const { logins } = folder.state;
  const names = new Set([...(logins?.[authority] ?? []), ...added, ...(await presentLogins(folder))]);
  return { ...logins, [authority]: [...names].sort() };
}

async function presentLogins(folder: ClusterFolder): Promise<readonly string[]> {
  const names: string[] = [];
  for (const { kind, certFile } of await folder.holders()) {
    // `cert check` reports an invalid file, which must not keep other clients from getting a certificate.
    const [leaf] = kind === 'client' ? await readCertificates(certFile).catch(() => []) : [];
    const name = leaf && commonNameOf(leaf);
    if (name !== undefined) names.push(name);
  }
  return names;
}

/** Clients that have got a certificate, which is no longer in the folder. Their users may have been deleted. */
export async function absentClients(
  folder: ClusterFolder,
): Promise<readonly { readonly name: string; readonly isUser: boolean }[]> {
  const { trusted, logins, withoutLogin = [] } = folder.state;
  const present = [...(await presentLogins(folder)), ...(await folder.holders()).map(({ name }) => name)];
  const users = trusted.flatMap((number) => logins?.[number] ?? []);
  return [...new Set([...users, ...withoutLogin])]
    .filter((name) => !present.includes(name))
    .map((name) => ({ name, isUser: !withoutLogin.includes(name) }));
}

/** How to renew the certificate of one of {@link absentClients}. */
export function absenceRemedy(folder: ClusterFolder, name: string): string {
  return `copy its client.crt to ${folder.holder(name, 'client').certFile}; the key can stay with its owner`;
}
