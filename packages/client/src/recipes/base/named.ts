import { check, refuseSurplus, TEXT } from '../../arguments.js';
import { NAMESPACE, type Namespace } from '../../kv/namespace.js';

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
