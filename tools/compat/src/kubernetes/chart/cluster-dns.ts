import { createSocket, type Socket } from 'node:dgram';
import { once } from 'node:events';
import { isIPv6 } from 'node:net';
import { NAMESPACE } from './objects.js';

const HEADER_BYTES = 12;
const TYPES = { A: 1, PTR: 12, AAAA: 28 } as const;

interface ResourceRecord {
  readonly name: string;
  readonly type: number;
  readonly data: Buffer;
}

/**
 * The DNS server of the pods. Like CoreDNS, it caches each answer, including "no such name", so the name of a replaced
 * pod keeps its old address for a while. It forwards no query.
 */
export class ClusterDns {
  readonly #socket: Socket;
  readonly #cacheMs: number;
  readonly #cache = new Map<string, { readonly records: readonly ResourceRecord[]; readonly expiryMs: number }>();
  #records: readonly ResourceRecord[] = [];
  #frozen: readonly ResourceRecord[] | undefined;

  private constructor(socket: Socket, cacheMs: number) {
    this.#socket = socket;
    this.#cacheMs = cacheMs;
    socket.on('message', (query, { port, address }) => socket.send(this.#respond(query), port, address));
  }

  static async start(address: string, cacheMs: number): Promise<ClusterDns> {
    const socket = createSocket(isIPv6(address) ? 'udp6' : 'udp4').bind(53, address);
    await once(socket, 'listening');
    return new ClusterDns(socket, cacheMs);
  }

  /** The `/etc/resolv.conf` that a kubelet gives to a pod. */
  get resolvConf(): string {
    const search = `${NAMESPACE}.svc.cluster.local svc.cluster.local cluster.local`;
    return `nameserver ${this.#socket.address().address}\nsearch ${search}\noptions ndots:5\n`;
  }

  /** Replaces all records. @param addresses  by `SERVICE.NAMESPACE.svc` or `POD.SERVICE.NAMESPACE.svc` */
  publish(addresses: ReadonlyMap<string, readonly string[]>): void {
    this.#records = [...addresses].flatMap(([host, all]) =>
      all.flatMap((address) => {
        const [name, data] = [`${host}.cluster.local`, encodeAddress(address)];
        const forward = { name, type: isIPv6(address) ? TYPES.AAAA : TYPES.A, data };
        const reverse = { name: reverseName(data), type: TYPES.PTR, data: encodeName(name) };
        return host.split('.').length > 3 ? [forward, reverse] : [forward];
      }),
    );
  }

  /** Answers with the current records until the next `freeze` or `thaw`, like a cache that does not expire. */
  freeze(): void {
    this.#frozen = this.#records;
    this.#cache.clear();
  }

  thaw(): void {
    this.#frozen = undefined;
    this.#cache.clear();
  }

  close(): void {
    this.#socket.close();
  }

  #respond(query: Buffer): Buffer {
    const labels: string[] = [];
    let end = HEADER_BYTES;
    for (; query[end]! > 0; end += query[end]! + 1)
      labels.push(query.toString('latin1', end + 1, end + 1 + query[end]!));
    const type = query.readUInt16BE(end + 1);
    const records = this.#lookUp(labels.join('.').toLowerCase());
    const answers = records.filter((record) => record.type === type);
    // An authoritative response, with NXDOMAIN for an unknown name.
    const header = words(query.readUInt16BE(0), records.length > 0 ? 0x8580 : 0x8583, 1, answers.length, 0, 0);
    // Each answer points to the name of the question, and has the class IN and a TTL of 0.
    const encoded = answers.flatMap(({ data }) => [words(0xc000 + HEADER_BYTES, type, 1, 0, 0, data.length), data]);
    return Buffer.concat([header, query.subarray(HEADER_BYTES, end + 5), ...encoded]);
  }

  #lookUp(name: string): readonly ResourceRecord[] {
    const cached = this.#cache.get(name);
    if (cached !== undefined && performance.now() < cached.expiryMs) return cached.records;
    const records = (this.#frozen ?? this.#records).filter((record) => record.name === name);
    this.#cache.set(name, { records, expiryMs: performance.now() + this.#cacheMs });
    return records;
  }
}

function words(...values: readonly number[]): Buffer {
  return Buffer.from(values.flatMap((value) => [value >> 8, value & 0xff]));
}

function encodeName(name: string): Buffer {
  return Buffer.from([...name.split('.'), ''].flatMap((label) => [label.length, ...Buffer.from(label)]));
}

function encodeAddress(address: string): Buffer {
  if (!isIPv6(address)) return Buffer.from(address.split('.').map(Number));
  const [head = [], tail = []] = address.split('::').map((part) => part.split(':').map((each) => Number(`0x0${each}`)));
  return words(...head, ...Array<number>(8 - head.length - tail.length).fill(0), ...tail);
}

function reverseName(address: Buffer): string {
  if (address.length === 4) return `${[...address].reverse().join('.')}.in-addr.arpa`;
  return `${[...address.toString('hex')].reverse().join('.')}.ip6.arpa`;
}
