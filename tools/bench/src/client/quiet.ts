import { rpc } from '@kontiki/proto';
import { keyOf, randomKey, randomValue } from '../key-space.js';
import { UnaryCalls } from './calls.js';
import { Connection, type Receiver } from './connection.js';

/**
 * A process with clients that have little to do: now and then each sends a put, a linearizable get or the renewal of
 * its lease. It prints a line when all are connected. At the end of its standard input it prints the latencies of each
 * kind of request as JSON: milliseconds, infinite ones as null. Requests of the warm-up are left out.
 *
 * node quiet.ts <url> <clients> <average milliseconds between two requests of a client> <milliseconds of warm-up>
 */
const [url, clients, pauseMs, warmUpMs] = process.argv.slice(2) as [string, string, string, string];
const LEASE_SECONDS = 60;

const latencies = { put: [] as number[], get: [] as number[], renewal: [] as number[] };
const value = randomValue();

/** Renewals of one lease on one stream, one after another. */
class Renewals implements Receiver {
  #connection!: Connection;
  #stream = 0;
  #renewed: () => void = () => undefined;

  static async open(): Promise<Renewals> {
    const renewals = new Renewals();
    renewals.#connection = await Connection.open({ url }, '/etcdserverpb.Lease/LeaseKeepAlive', renewals);
    renewals.#stream = renewals.#connection.call();
    return renewals;
  }

  renew(id: bigint, renewed: () => void): void {
    this.#renewed = renewed;
    this.#connection.send(this.#stream, rpc.LeaseKeepAliveRequest.encode({ ID: id }).finish());
  }

  message(_stream: number, bytes: Buffer, start: number, end: number): void {
    const { TTL } = rpc.LeaseKeepAliveResponse.decode(bytes.subarray(start, end));
    if (TTL !== LEASE_SECONDS) throw new Error(`the lease was renewed for ${TTL} s`);
    this.#renewed();
  }

  ended(): void {
    throw new Error('the server ended the stream of renewals');
  }
}

async function run(): Promise<void> {
  const [puts, gets, grants, renewals] = await Promise.all([
    UnaryCalls.open({ url }, '/etcdserverpb.KV/Put'),
    UnaryCalls.open({ url }, '/etcdserverpb.KV/Range'),
    UnaryCalls.open({ url }, '/etcdserverpb.Lease/LeaseGrant'),
    Renewals.open(),
  ]);
  const lease = await new Promise<bigint>((resolve, reject) =>
    grants.call(rpc.LeaseGrantRequest.encode({ ID: 0n, TTL: LEASE_SECONDS }).finish(), (message) =>
      message === undefined ? reject(new Error('no lease')) : resolve(rpc.LeaseGrantResponse.decode(message).ID),
    ),
  );
  const requests = [
    (done: (ok: boolean) => void) => {
      const put = rpc.PutRequest.create({ key: keyOf(randomKey()), value });
      puts.call(rpc.PutRequest.encode(put).finish(), (message) => done(message !== undefined));
      return latencies.put;
    },
    (done: (ok: boolean) => void) => {
      const get = rpc.RangeRequest.create({ key: keyOf(randomKey()) });
      gets.call(rpc.RangeRequest.encode(get).finish(), (message) => done(message !== undefined));
      return latencies.get;
    },
    (done: (ok: boolean) => void) => {
      renewals.renew(lease, () => done(true));
      return latencies.renewal;
    },
  ];
  const next = (number: number): void => {
    const sentAt = performance.now();
    const log = requests[number % requests.length]!((ok) => {
      if (sentAt >= measuredFromMs) log.push(ok ? performance.now() - sentAt : Number.POSITIVE_INFINITY);
      setTimeout(next, 2 * Math.random() * Number(pauseMs), number + 1);
    });
  };
  setTimeout(next, Math.random() * Number(pauseMs), Math.floor(Math.random() * requests.length));
}

let measuredFromMs = Number.POSITIVE_INFINITY;
await Promise.all(Array.from({ length: Number(clients) }, run));
measuredFromMs = performance.now() + Number(warmUpMs);
console.log('started');

process.stdin.resume();
process.stdin.once('end', () => {
  process.stdout.write(JSON.stringify(latencies), () => process.exit());
});
