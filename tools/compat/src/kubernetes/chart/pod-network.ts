import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { networkInterfaces } from 'node:os';

export type Family = 'IPv4' | 'IPv6';

/** The network namespace of a pod. */
export interface Sandbox {
  readonly address: string;
  /** The file of the namespace. */
  readonly path: string;
  close(): void;
}

const BRIDGE = 'pods';

/** A bridge with a network namespace for each pod. A pod has an address of one family only, and never a used one. */
export class PodNetwork {
  readonly serviceRange: string;
  readonly #family: Family;
  /** The first host is the node. */
  #hosts = 1;

  /** @throws Error unless this process has an empty network namespace */
  constructor(family: Family) {
    if (Object.keys(networkInterfaces()).length > 0) {
      throw new Error('this would change the network of the machine: use `npm run tool -- kubernetes chart-ipv4`');
    }
    this.#family = family;
    this.serviceRange = family === 'IPv4' ? '10.96.0.0/16' : 'fd00:96::/112';
    configure(process.pid, ['link set lo up', `link add ${BRIDGE} type bridge`, ...this.#bringUp(BRIDGE, 1)]);
  }

  /** At which pods reach this process. */
  get nodeAddress(): string {
    return this.#addressOf(1);
  }

  async createSandbox(): Promise<Sandbox> {
    const host = ++this.#hosts;
    // It keeps the namespace while containers come and go.
    const holder = spawn('unshare', ['--net', 'sh', '-c', 'echo && exec cat']);
    await once(holder.stdout, 'data');
    const link = `pod${host}`;
    configure(process.pid, [
      `link add ${link} type veth peer name eth0 netns ${holder.pid}`,
      `link set ${link} master ${BRIDGE} up`,
    ]);
    configure(holder.pid!, ['link set lo up', ...this.#bringUp('eth0', host)]);
    return { address: this.#addressOf(host), path: `/proc/${holder.pid}/ns/net`, close: () => holder.kill() };
  }

  /** Drops what the node sends to pods from this port, as a network policy would, or ends that. For IPv4. */
  setBlocked(port: number, isBlocked: boolean): void {
    const rule = `ipproto tcp sport ${port} to ${this.#addressOf(0)}/16 blackhole`;
    configure(process.pid, [`rule ${isBlocked ? 'add' : 'del'} ${rule}`]);
  }

  #addressOf(host: number): string {
    return this.#family === 'IPv4' ? `10.244.${host >> 8}.${host & 0xff}` : `fd00:244::${host.toString(16)}`;
  }

  #bringUp(device: string, host: number): readonly string[] {
    const suffix = this.#family === 'IPv4' ? '/16' : '/64 nodad';
    return [`address add ${this.#addressOf(host)}${suffix} dev ${device}`, `link set ${device} up`];
  }
}

/** Runs commands of `ip` in the network of a process. */
function configure(pid: number, commands: readonly string[]): void {
  execFileSync('nsenter', [`--net=/proc/${pid}/ns/net`, 'ip', '-batch', '-'], { input: `${commands.join('\n')}\n` });
}
