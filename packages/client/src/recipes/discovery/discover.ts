import { checkOptions, FLAG } from '../../arguments.js';
import { REQUEST_OPTIONS, type RequestOptions } from '../../calls/call-executor.js';
import type { Namespace } from '../../kv/namespace.js';
import { openReplica } from '../../kv/open-replica.js';
import { isInvalidEntry, type KeyValue } from '../../values/key-value.js';
import type { RangeCache } from '../../watch/range-cache.js';
import { checkNamed } from '../base/named.js';
import { type Instance, instances } from './instance.js';

/**
 * The listed instances of a service, kept up to date: `values()`, `changes()`.
 *
 * @param options  as for `replica`.
 * @throws EtcdError
 */
export async function discover(
  client: Namespace,
  service: string,
  options: RequestOptions & { readonly recover?: boolean | undefined } = {},
): Promise<RangeCache<Instance>> {
  checkNamed(client, service);
  checkOptions(options, { ...REQUEST_OPTIONS, recover: FLAG });
  // A key that is no instance never ends the list.
  const onInvalid = options.recover === false ? 'skip' : 'throw';
  const listed = client.namespace(`${service}/`).store({ value: instances, onInvalid });
  return openReplica(listed, { prefix: '' }, options, { includes: isOfService, stateOnly: true });
}

/** Another service may have the name of this one and a slash as its prefix. Addresses may contain slashes, too. */
function isOfService(kv: KeyValue<Instance>): boolean {
  if (isInvalidEntry(kv)) return typeof kv.key === 'string' && !kv.key.includes('/');
  const { key } = kv;
  const address = kv.value.address.toWellFormed();
  // The last is an instance that was registered with a final slash in the name of the service.
  return !key.includes('/') || key === address || key === `/${address}`;
}
