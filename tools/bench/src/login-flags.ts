import { randomUUID } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

/**
 * etcd's client logs in again for each stream, so the default cost of a password would outweigh all other work. Tokens
 * are JWTs, because an etcd member can reject a simple token that another member has just issued.
 * @param directory  gets the key of the tokens
 */
export function loginFlags(directory: string): string[] {
  const key = join(directory, 'jwt.key');
  writeFileSync(key, randomUUID(), { mode: 0o600 });
  return ['--bcrypt-cost=4', `--auth-token=jwt,sign-method=HS256,priv-key=${key},ttl=1h`];
}
