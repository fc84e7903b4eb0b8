/**
 * Discovery by a registry: a running cluster in which the members of a new one register. The keys are those of etcd, so both kinds of
 * members find each other.
 *
 *     /_etcd/registry/TOKEN/_config/size   number of members, written by the operator
 *     /_etcd/registry/TOKEN/members/ID     NAME=URL,NAME=URL of a member
 */
import { type Clock, type Logger, messageOf, pause, type Random, retry } from '@kontiki/std';

/** The requests of discovery. */
export interface Registry {
  /** @returns `undefined` if the key does not exist */
  get(key: string): Promise<string | undefined>;
  /** All keys that begin with `prefix`, in the order in which they were created. */
  list(prefix: string): Promise<readonly { readonly key: string; readonly value: string }[]>;
  put(key: string, value: string): Promise<void>;
}

export interface RegistryDependencies {
  readonly registry: Registry;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
}

/** The token cannot be used. Other errors are retried. */
class DiscoveryError extends Error {
  override readonly name = 'DiscoveryError';
  constructor(problem: string) {
    super(`failed to join discovery cluster (discovery: ${problem})`);
  }
}

/** Between two looks at the registry. Requests, unlike a watch, survive a change of the endpoint. */
const POLL_MS = 500;
const BACKOFF = { firstMs: 1000, maxMs: 60_000 };

/**
 * Registers a member and waits until the cluster is complete.
 *
 * @param id      of the member, in hexadecimal
 * @param member  `name=url` pairs of this member
 * @returns all members in the form of `--initial-cluster`: the first that registered, as many as the cluster has
 * @throws DiscoveryError
 */
export async function joinByRegistry(
  { token, id, member }: { readonly token: string; readonly id: string; readonly member: string },
  { registry, clock, random, logger }: RegistryDependencies,
): Promise<string> {
  const prefix = `/_etcd/registry/${token}`;
  const ownKey = `${prefix}/members/${id}`;
  const request = <T>(attempt: () => Promise<T>): Promise<T> =>
    retry(attempt, {
      clock,
      random,
      backoff: BACKOFF,
      onFailure: (error, failures) =>
        logger.warn('the registry of --discovery-endpoints did not answer, retrying', {
          failures,
          error: messageOf(error),
        }),
    });
  const size = sizeOf(await request(() => registry.get(`${prefix}/_config/size`)), token);
  /** The members of the cluster so far. Later ones have no place in it. */
  const registered = async (): Promise<Awaited<ReturnType<Registry['list']>>> => {
    const members = (await request(() => registry.list(`${prefix}/members/`))).slice(0, size);
    if (members.length === size && !members.some(({ key }) => key === ownKey)) {
      throw new DiscoveryError(`cluster is full: --discovery-token=${token} was used already, take a new one`);
    }
    return members;
  };
  await registered();
  await request(() => registry.put(ownKey, member));
  let reported = 0;
  for (;;) {
    const members = await registered();
    if (members.length > reported) {
      reported = members.length;
      logger.info('members in the registry', {
        registered: reported,
        size,
        members: members.map(({ value }) => value),
      });
    }
    if (members.length === size) return initialClusterOf(members.map(({ value }) => value.trim()));
    await pause(clock, POLL_MS);
  }
}

/** @throws DiscoveryError if two members have the same name: `--initial-cluster` would make them one member */
function initialClusterOf(members: readonly string[]): string {
  const names = members.map((member) => member.slice(0, member.indexOf('=')));
  const twice = names.find((name, i) => names.indexOf(name) !== i);
  if (twice === undefined) return members.join(',');
  throw new DiscoveryError(
    `several members are named "${twice}": start each with its own --name, and with a new token`,
  );
}

function sizeOf(text: string | undefined, token: string): number {
  if (text === undefined) {
    throw new DiscoveryError(
      `size key not found: write the number of members to /_etcd/registry/${token}/_config/size first`,
    );
  }
  const size = /^\s*\d+\s*$/.test(text) ? Number(text) : 0;
  if (size === 0 || !Number.isSafeInteger(size)) throw new DiscoveryError(`size key is bad: "${text}"`);
  return size;
}
