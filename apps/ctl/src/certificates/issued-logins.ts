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
  const names = new Set([...(logins?.[authority] ?? []), ...added]);
  for (const { kind, certFile } of await folder.holders()) {
    // `cert check` reports an invalid file, which must not keep other clients from getting a certificate.
    const [leaf] = kind === 'client' ? await readCertificates(certFile).catch(() => []) : [];
    const name = leaf && commonNameOf(leaf);
    if (name !== undefined) names.add(name);
  }
  return { ...logins, [authority]: [...names].sort() };
}
