import { check, refuseSurplus, TEXT } from '../arguments.js';
import { EtcdError } from '../errors.js';
import { NAMESPACE, type Namespace } from '../kv/namespace.js';

/**
 * Checks the first arguments of every recipe. An empty name stands for the namespace itself.
 *
 * @param surplus  the argument after the recipe's last one
 * @throws EtcdError `INVALID_ARGUMENT`
 */
export function checkNamed(client: Namespace, name: string, surplus?: unknown): void {
  check('client', client, NAMESPACE);
  check('name', name, TEXT);
  refuseSurplus(
    surplus,
    'this recipe has no such argument. Pass it to the method that waits, or with the other options',
  );
}

/**
 * Like {@link checkNamed}, for a recipe whose keys are `<name>/<lease id>`. Below `<name>/read` and `<name>/write`, they
 * could not be told from those of a read-write lock.
 */
export function checkQueuedName(client: Namespace, name: string, surplus?: unknown): void {
  checkNamed(client, name, surplus);
  const [, parent, kind] = /^(.*)\/(read|write)$/s.exec(name) ?? [];
  if (kind === undefined) return;
  const problem = `the name ${name} has the keys of ${kind}Lock(client, '${parent}')`;
  const remedy = `choose another name, or pass client.namespace('${parent}/') and '${kind}' to keep these keys`;
  throw new EtcdError('INVALID_ARGUMENT', `${problem}: ${remedy}`);
}
