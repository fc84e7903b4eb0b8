// Runs the test suite of abstract-level, and prints TAP. Each database is the last member of its own cluster, with TCP
// connections, and with files and stores in memory. Arguments: options as JSON, the number of members, and free ports.
import { systemClock as clock, systemRandom as random } from '@kontiki/std/node';
import { MemoryFileSystem } from '@kontiki/std/testing';
import suite from 'abstract-level/test/index.js';
import { MemoryLevel } from 'memory-level';
import tape from 'tape';
import { ReplicatedLevel } from '../../src/abstract-level/index.js';
import { eventLoop as scheduler } from '../../src/driver/scheduler.js';
import { TcpTransport } from '../../src/node/index.js';

const mode = JSON.parse(process.argv[2]);
const [size, ...freePorts] = process.argv.slice(3).map(Number);
/** Functions that stop clusters: those of the present test, and those of the last setup, which later tests use. */
const current = [];
const shared = [];

function factory(options) {
  const own = freePorts.splice(0, size);
  const peers = Object.fromEntries(own.map((port, i) => [i + 1, `127.0.0.1:${port}`]));
  const listen = (settings) => TcpTransport.listen(settings);
  const ports = { fileSystem: new MemoryFileSystem(), clock, random, scheduler, listen };
  const settings = { ...options, ...mode, peers, ports, timeoutMs: 60_000 };
  const members = own.map(
    (_, i) =>
      new ReplicatedLevel({
        exclusive: false,
        ...settings,
        id: BigInt(i + 1),
        directory: `/${i}`,
        store: new MemoryLevel(),
      }),
  );
  current.push(async () => {
    await Promise.allSettled(members.map((db) => db.open({ passive: true })));
    // Not `close`: a test may still listen for its events, or have made it fail.
    for (const db of members.toReversed()) await ReplicatedLevel.prototype._close.call(db).catch(() => {});
    freePorts.push(...own);
  });
  return members.at(-1);
}

function test(name, ...rest) {
  const body = rest.pop();
  let running;
  tape(name, ...rest, (t) => {
    running = body(t);
    return running;
  }).on('end', () => {
    const created = current.splice(0);
    const isSetup = /setup/i.test(name) && created.length > 0;
    const unused = isSetup ? shared.splice(0, shared.length, ...created) : created;
    // A test with a plan ends at its last assertion, while its function may still write.
    Promise.allSettled([running]).then(() => unused.map((stop) => setImmediate(stop)));
  });
}

tape.onFinish(() => Promise.all(shared.map((stop) => stop())));
suite({ test, factory });
