import { isObject } from '../arguments.js';
import type { RequestOptions } from '../calls/call-executor.js';
import { EtcdError, isEtcdError } from '../errors.js';
import type { Namespace } from '../kv/namespace.js';
import type { RangeCache } from '../watch/range-cache.js';

/**
 * Looks for settings that were stored as one JSON object in the key `name`, which a configuration does not read. It
 * looks only while nothing is stored below the name, so that the object may stay after its settings were moved.
 *
 * @param stored  the keys below the name
 * @returns the error to report
 */
export async function findMisplacedSettings(
  client: Namespace,
  name: string,
  settings: readonly string[],
  stored: RangeCache<Uint8Array, Uint8Array>,
  options: RequestOptions,
): Promise<EtcdError | undefined> {
  if (name === '' || stored.size > 0) return undefined;
  const kv = await client.get(name, { ...options, as: 'json' }).catch((error: unknown) => {
    // A key that is no JSON, or that this user may not read, is not meant for this program.
    if (isEtcdError(error, 'INVALID_VALUE', 'PERMISSION_DENIED')) return undefined;
    throw error;
  });
  const value = kv?.value;
  const found = isObject(value) ? settings.find((setting) => Object.hasOwn(value, setting)) : undefined;
  if (found === undefined) return undefined;
  const remedy = `store each setting in its own key, such as ${name}/${found}, or pass onInvalid to start with the defaults`;
  const message = `the key ${name} has settings as one JSON object, which has no effect: ${remedy}`;
  return new EtcdError('INVALID_VALUE', message, { key: name, modRevision: kv!.modRevision });
}
