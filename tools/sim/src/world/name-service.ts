import { HostResolver } from '@kontiki/std/node';
import type { Process } from './host.js';

/** The threads on which libuv runs lookups by default. */
const THREADS = 2;

/** The name lookups of one process: the product's resolver on a model of libuv's thread pool. */
class NameService {
  readonly #process: Process;
  readonly #resolver: HostResolver;
  readonly #queue: (() => void)[] = [];
  #busyThreads = 0;
  /** The name of each slow lookup so far, in the order of their starts. */
  readonly #slowLookups: string[] = [];

  constructor(process: Process) {
    this.#process = process;
    this.#resolver = new HostResolver({
      lookup: (name) => this.#lookUp(name).then(() => [{ address: name, family: 4 }]),
      reverse: async () => [],
      maxLookups: THREADS,
      clock: process.clock,
    });
  }

  async resolve(name: string): Promise<boolean> {
    const before = this.#slowLookups.length;
    const [{ status }] = await Promise.allSettled([this.#resolver.addresses(name)]);
    const waitedFor = this.#slowLookups.slice(before);
    if (new Set(waitedFor).size < waitedFor.length && !this.#slowLookups.includes(name)) {
      const { host } = this.#process;
      host.world.fail('name lookups', `on ${host.name}, the lookup of ${name} has waited for those of ${waitedFor}`);
    }
    return status === 'fulfilled';
  }

  /** Like `getaddrinfo`, it waits for a thread and cannot be cancelled. */
  #lookUp(name: string): Promise<void> {
    const { host, life } = this.#process;
    return new Promise((resolve, reject) => {
      this.#queue.push(() => {
        const { lookupMs } = host.world.hosts.get(name)!;
        if (lookupMs === 0) return resolve();
        this.#busyThreads++;
        this.#slowLookups.push(name);
        life.after(lookupMs, () => {
          this.#busyThreads--;
          reject(new Error(`getaddrinfo EAI_AGAIN ${name}`));
          this.#startQueued();
        });
      });
      this.#startQueued();
    });
  }

  #startQueued(): void {
    while (this.#busyThreads < THREADS && this.#queue.length > 0) this.#queue.shift()!();
  }
}

const services = new WeakMap<Process, NameService>();

/** Looks up the name of a host. @returns false if the lookup has failed */
export function resolveName(process: Process, name: string): Promise<boolean> {
  const service = services.get(process) ?? new NameService(process);
  services.set(process, service);
  return service.resolve(name);
}
