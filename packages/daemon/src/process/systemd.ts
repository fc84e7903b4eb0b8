/*
 * Notifies systemd of the state of a `Type=notify` service (sd_notify(3)).
 *
 * The messages go to a unix datagram socket, which Node cannot open, and by default systemd accepts them only from the main
 * process (`NotifyAccess=main`). Therefore a short-lived child opens the socket and passes the descriptor to this process over
 * Node's IPC channel. This process then writes the messages.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { fstatSync, readdirSync, writeSync } from 'node:fs';
import type { Logger } from '@kontiki/std';

/**
 * Opens the socket and sends two descriptors (`SCM_RIGHTS`): the socket, and the child's end of the IPC channel, which must stay
 * open while the socket is used. The message contains the inode of the socket.
 */
const PYTHON = `
import array, os, socket
name = os.environ['NOTIFY_SOCKET']
target = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM | socket.SOCK_NONBLOCK)
target.connect('\\0' + name[1:] if name[0] == '@' else name)
channel = socket.socket(fileno=int(os.environ['NODE_CHANNEL_FD']))
text = b'{"inode":%d}\\n' % os.fstat(target.fileno()).st_ino
channel.sendmsg([text], [(socket.SOL_SOCKET, socket.SCM_RIGHTS, array.array('i', [target.fileno(), channel.fileno()]))])
`;

/** The same in Perl, which every Debian has. It lacks `sendmsg`, so the structures are built for 64-bit Linux. */
const PERL = `
use Socket;
my $name = $ENV{NOTIFY_SOCKET};
$name =~ s/^@/\\0/;
my $nonblock = 2048;
socket(my $target, AF_UNIX, SOCK_DGRAM | $nonblock, 0) or die $!;
connect($target, sockaddr_un($name)) or die $!;
my $channel = $ENV{NODE_CHANNEL_FD} + 0;
my $text = '{"inode":' . (stat $target)[1] . "}\\n";
my $rights = pack 'QllLL', 24, 1, 1, fileno($target), $channel;
my $vector = pack 'PQ', $text, length $text;
my $message = pack 'QQPQPQQ', 0, 0, $vector, 1, $rights, length $rights, 0;
syscall($ARGV[0] + 0, $channel, $message, 0) == length $text or die $!;
`;

/** System call number of `sendmsg` by `process.arch`. */
const SENDMSG: Readonly<Record<string, number>> = { x64: 46, arm64: 211, riscv64: 211, loong64: 211 };

/** Connects to systemd. Resolves to `undefined` if the program that it needs is missing or fails. */
type Connect = () => Promise<Send | undefined>;
type Send = (message: string) => void;

/** Environment variables that systemd sets for a service. */
export type SystemdEnvironment = Readonly<
  Partial<Record<'NOTIFY_SOCKET' | 'WATCHDOG_USEC' | 'WATCHDOG_PID', string | undefined>>
>;

/** A member that runs, but may not have joined its cluster yet. */
export interface StartedMember {
  /** Resolves when it has joined. */
  readonly ready: Promise<void>;
  hasLeader(): boolean;
}

/** How often a start that takes long is reported. The manager waits three times as long for the next report. */
const STARTING_INTERVAL_MS = 10_000;

/**
 * Notifies the service manager. Does nothing without `NOTIFY_SOCKET`.
 *
 * States: starting -> ready -> stopping, or starting -> stopping.
 */
export class SystemdNotifier {
  readonly #logger: Logger;
  readonly #connecting: Promise<Send | undefined>;
  readonly #watchdogMs: number | undefined;
  #watchdog: NodeJS.Timeout | undefined;
  readonly #starting: NodeJS.Timeout;
  readonly #extendTimeout: string;
  #write: Send | undefined;
  #state: 'starting' | 'ready' | 'stopping' = 'starting';
  #member: StartedMember | undefined;

  constructor(environment: SystemdEnvironment, logger: Logger, startingIntervalMs: number = STARTING_INTERVAL_MS) {
    this.#logger = logger;
    const { NOTIFY_SOCKET: socket, WATCHDOG_USEC: timeoutUs, WATCHDOG_PID: pid } = environment;
    const isWatched = Number(timeoutUs) > 0 && (pid === undefined || Number(pid) === process.pid);
    // Half of the timeout, as sd_watchdog_enabled(3) recommends.
    this.#watchdogMs = isWatched ? Number(timeoutUs) / 2000 : undefined;
    this.#connecting = socket === undefined || socket === '' ? Promise.resolve(undefined) : this.#connect(socket);
    this.#extendTimeout = `EXTEND_TIMEOUT_USEC=${startingIntervalMs * 3000}`;
    this.#starting = setInterval(() => this.#reportProgress(), startingIntervalMs).unref();
  }

  /** Reports readiness once the member has joined its cluster: a rolling restart goes on to the next member at that message. */
  started(member: StartedMember): void {
    this.#member = member;
    void this.#connecting.then(() => member.hasLeader() || this.#reportProgress());
    // A member that fails says so itself.
    Promise.all([this.#connecting, member.ready]).then(
      () => this.#ready(),
      () => {},
    );
  }

  /** Reports an orderly shutdown. */
  stopping(): void {
    this.#state = 'stopping';
    clearInterval(this.#starting);
    clearInterval(this.#watchdog);
    this.#notify('STOPPING=1\nSTATUS=stopping');
  }

  /**
   * The start timeout is 90 s by default: less than it may take to convert the data of etcd, to replay a log or to receive a
   * snapshot. So it is extended while the member works. Without a leader it runs, as it does for etcd.
   */
  #reportProgress(): void {
    if (this.#state !== 'starting') return;
    if (this.#member === undefined) this.#notify(`${this.#extendTimeout}\nSTATUS=starting`);
    else if (this.#member.hasLeader()) this.#notify(`${this.#extendTimeout}\nSTATUS=catching up with the leader`);
    else this.#notify('STATUS=waiting for a quorum');
  }

  #ready(): void {
    if (this.#state !== 'starting') return;
    this.#state = 'ready';
    clearInterval(this.#starting);
    this.#notify(`READY=1\nSTATUS=serving clients\nMAINPID=${process.pid}`);
    // systemd starts its watchdog at this message, too.
    if (this.#watchdogMs === undefined || this.#write === undefined) return;
    this.#watchdog = setInterval(() => this.#notify('WATCHDOG=1'), this.#watchdogMs).unref();
  }

  #notify(message: string): void {
    try {
      this.#write?.(message);
    } catch (error) {
      this.#logger.warn('failed to notify the service manager', { message, error });
    }
  }

  async #connect(socket: string): Promise<Send | undefined> {
    const sendmsg = SENDMSG[process.arch];
    const methods: readonly Connect[] = [
      ...(sendmsg === undefined ? [] : [() => descriptorFrom('perl', ['-e', PERL, String(sendmsg)])]),
      () => descriptorFrom('python3', ['-c', PYTHON]),
      systemdNotify,
    ];
    for (const connect of methods) {
      this.#write = await connect();
      if (this.#write !== undefined) return this.#write;
    }
    this.#logger.warn(
      'cannot notify the service manager: none of perl, python3 and systemd-notify could reach its socket; a unit of Type=notify will end this process at its start timeout, use Type=exec',
      { socket },
    );
    return undefined;
  }
}

/** Has a child open the socket. libuv receives its descriptor and leaves it open, because Node has no class for it. */
async function descriptorFrom(program: string, args: readonly string[]): Promise<Send | undefined> {
  const child = spawn(program, args, { stdio: ['ignore', 'ignore', 'ignore', 'ipc'] });
  const fd = await new Promise<number | undefined>((resolve) => {
    child.once('message', ({ inode }: { readonly inode: number }) => resolve(socketOf(inode)));
    child.once('error', () => resolve(undefined));
    // After a successful exit the message may still arrive.
    child.once('exit', (code) => code !== 0 && resolve(undefined));
  });
  if (fd === undefined) return undefined;
  child.channel?.unref();
  return (message) => writeSync(fd, message);
}

function socketOf(inode: number): number | undefined {
  return readdirSync('/proc/self/fd')
    .map(Number)
    .find((fd) => {
      try {
        const stats = fstatSync(fd);
        return stats.isSocket() && stats.ino === inode;
      } catch {
        // The descriptor that read the directory is closed.
        return false;
      }
    });
}

/** Starts a process per message. systemd accepts these from root, or with `NotifyAccess=all`. */
async function systemdNotify(): Promise<Send | undefined> {
  const run = (...args: readonly string[]): ChildProcess => spawn('systemd-notify', args, { stdio: 'ignore' });
  const isInstalled = await new Promise<boolean>((resolve) => {
    run('--version')
      .once('error', () => resolve(false))
      .once('exit', (code) => resolve(code === 0));
  });
  return isInstalled ? (message) => void run(...message.split('\n')).once('error', () => {}) : undefined;
}
