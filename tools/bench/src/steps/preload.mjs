// Loaded into the traced server by NODE_OPTIONS. Between two signals SIGUSR2 it records when the main thread reads from
// and writes to sockets, and when syncs begin and end; then it writes them to `<name>.<pid>`. The times are of the
// machine's monotonic clock, which all processes share.
import fs, { renameSync, writeFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import net, { Socket } from 'node:net';
import { isMainThread } from 'node:worker_threads';

const stem = process.env['KONTIKI_BENCH_STEPS'];
if (isMainThread && stem !== undefined) {
  const file = `${stem}.${process.pid}`;
  /** While tracing: arrays of time (µs), kind, local port, remote port. */
  let events;
  const record = (kind, socket) =>
    events?.push([Number(process.hrtime.bigint()) / 1e3, kind, socket?.localPort ?? 0, socket?.remotePort ?? 0]);

  const { push, _write, _writev } = Socket.prototype;
  Socket.prototype.push = function (chunk, ...rest) {
    if (chunk !== null) record('read', this);
    return push.call(this, chunk, ...rest);
  };
  Socket.prototype._write = function (...given) {
    record('write', this);
    return _write.apply(this, given);
  };
  Socket.prototype._writev = function (...given) {
    record('write', this);
    return _writev.apply(this, given);
  };

  // Connections to other members pass on what they read without `push`.
  const { connect } = net;
  net.connect = (options, ...rest) => {
    if (options.onread === undefined) return connect(options, ...rest);
    const { callback } = options.onread;
    const onread = {
      ...options.onread,
      callback: (...given) => {
        record('read', socket);
        return callback(...given);
      },
    };
    const socket = connect({ ...options, onread }, ...rest);
    return socket;
  };

  // Writes to the log are durable by themselves where the system has that.
  const { open } = fs.promises;
  const isDurable = [];
  fs.promises.open = async (path, flags, mode) => {
    const handle = await open(path, flags, mode);
    isDurable[handle.fd] = typeof flags === 'number' && (flags & fs.constants.O_DSYNC) !== 0;
    return handle;
  };
  const { fdatasync, fdatasyncSync, writev } = fs;
  fs.writev = (descriptor, chunks, position, done) => {
    if (!isDurable[descriptor]) return writev(descriptor, chunks, position, done);
    record('sync');
    writev(descriptor, chunks, position, (error, written) => {
      record('synced');
      done(error, written);
    });
  };
  fs.fdatasync = (descriptor, done) => {
    record('sync');
    fdatasync(descriptor, (error) => {
      record('synced');
      done(error);
    });
  };
  fs.fdatasyncSync = (descriptor) => {
    record('sync');
    fdatasyncSync(descriptor);
    record('synced');
  };
  syncBuiltinESMExports();

  process.on('SIGUSR2', () => {
    if (events === undefined) {
      events = [];
      writeFileSync(`${file}.started`, '');
      return;
    }
    writeFileSync(`${file}.part`, JSON.stringify(events));
    events = undefined;
    renameSync(`${file}.part`, file);
  });
}
