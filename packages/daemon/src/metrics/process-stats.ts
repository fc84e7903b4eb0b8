import { readdirSync, readFileSync } from 'node:fs';

/** Figures of the operating system about this process; `undefined` if it does not provide them. */
export interface ProcessStats {
  readonly maxFds: number | undefined;
  readonly openFds: number | undefined;
  readonly virtualBytes: number | undefined;
  readonly maxVirtualBytes: number | undefined;
  /** The traffic of all processes in the network namespace, as in Go's collector. */
  readonly networkReceivedBytes: number | undefined;
  readonly networkSentBytes: number | undefined;
}

export const nodeRuntime: { readonly version: string; readonly platform: string; readonly arch: string } = process;

/** In Go's collector, no limit is the largest unsigned 64-bit number. */
const UNLIMITED = 2 ** 64;

/** Reads /proc. Takes about 50 µs and one system call per open file. */
export function readProcessStats(): ProcessStats {
  const limits = read('/proc/self/limits');
  const status = read('/proc/self/status');
  const kibibytes = /^VmSize:\s+(\d+) kB$/m.exec(status)?.[1];
  return {
    maxFds: limit(limits, 'Max open files'),
    openFds: countFds(),
    virtualBytes: kibibytes === undefined ? undefined : Number(kibibytes) * 1024,
    maxVirtualBytes: limit(limits, 'Max address space'),
    ...networkBytes(),
  };
}

/** Reads the two `IpExt:` lines: names, then values. */
function networkBytes(): Pick<ProcessStats, 'networkReceivedBytes' | 'networkSentBytes'> {
  const [names = [], numbers = []] = read('/proc/self/net/netstat')
    .split('\n')
    .filter((line) => line.startsWith('IpExt:'))
    .map((line) => line.split(' '));
  const of = (name: string): number | undefined => {
    const number = numbers[names.indexOf(name)];
    return number === undefined ? undefined : Number(number);
  };
  return { networkReceivedBytes: of('InOctets'), networkSentBytes: of('OutOctets') };
}

function read(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    // Not Linux, or /proc is not readable.
    return '';
  }
}

function countFds(): number | undefined {
  try {
    // Without the descriptor that reads the directory.
    return readdirSync('/proc/self/fd').length - 1;
  } catch {
    return undefined;
  }
}

function limit(limits: string, name: string): number | undefined {
  const soft = new RegExp(`^${name}\\s+(\\d+|unlimited)`, 'm').exec(limits)?.[1];
  return soft === undefined ? undefined : soft === 'unlimited' ? UNLIMITED : Number(soft);
}
