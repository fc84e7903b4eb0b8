/*
 * Reads what the user of a session may do. Every user may read her own roles.
 */
import { commonNameOf, readCertificates } from '@kontiki/daemon/tls';
import { auth, rpc } from '@kontiki/proto';
import { toLatin1 } from '@kontiki/std';
import { Rights } from '@kontiki/transfer';
import { failedWith } from '../session/error-kinds.js';
import type { Session } from '../session/session.js';

const { userGet, roleGet } = rpc.AuthDefinition.methods;

/**
 * @param certFile  names the user if the session has no credentials
 * @returns undefined if the user's name is not known, as with a token, or the server does not tell
 * @throws CallError
 */
export async function readOwnRights(
  session: Session,
  certFile: string,
  limited: { readonly timeoutMs: number },
): Promise<Rights | undefined> {
  const name = await userOf(session, certFile);
  if (name === undefined) return undefined;
  try {
    const { roles } = await session.call(userGet, { name }, limited);
    if (roles.includes('root')) return Rights.ALL;
    const granted = await Promise.all(roles.map((role) => session.call(roleGet, { role }, limited)));
    return new Rights(
      granted.flatMap(({ perm }) =>
        perm.map(({ permType, key, rangeEnd }) => ({
          canRead: permType !== auth.Permission_Type.WRITE,
          canWrite: permType !== auth.Permission_Type.READ,
          key: toLatin1(key),
          end: toLatin1(rangeEnd),
        })),
      ),
    );
  } catch (error) {
    if (failedWith(error, 'PermissionDenied', 'UserNotFound')) return undefined;
    throw error;
  }
}

async function userOf({ settings: { credentials } }: Session, certFile: string): Promise<string | undefined> {
  if (credentials !== undefined) return 'username' in credentials ? credentials.username : undefined;
  const [certificate] = certFile === '' ? [] : await readCertificates(certFile);
  return certificate && commonNameOf(certificate);
}
