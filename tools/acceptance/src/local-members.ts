import { freePorts, type ServerProcess } from '@kontiki-tools/harness';
import { startInstalled } from './installed-server.js';

/** A member as a deployment describes it, with addresses such as `http://m1:2380`. */
export interface DeployedMember {
  /** The name by which the other members reach it. */
  readonly host: string;
  readonly flags?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
}

export interface LocalMember extends DeployedMember {
  readonly server: ServerProcess;
}

/** Ports that a member has on its machine. */
const PORTS = [2379, 2380, 2381];

/**
 * Starts the members of a deployment on this machine: each port of a host is replaced by a free one of 127.0.0.1, in flags and in
 * variables.
 *
 * @param localize  makes further replacements
 */
export async function startMembers(
  kontikid: string,
  members: readonly DeployedMember[],
  localize: (text: string) => string = (text) => text,
): Promise<readonly LocalMember[]> {
  const free = await freePorts(members.length * PORTS.length);
  const portsOf = new Map(members.map(({ host }, i) => [host, free.slice(i * PORTS.length, (i + 1) * PORTS.length)]));
  const portOf = (host: string, port: string): number => portsOf.get(host)![PORTS.indexOf(Number(port))]!;
  const known = [...portsOf.keys()].map((host) => host.replaceAll('.', '\\.')).join('|');
  return Promise.all(
    members.map(async ({ host, flags = [], env = {} }) => {
      const replace = (text: string): string =>
        localize(text)
          .replace(new RegExp(`(${known}):(23\\d\\d)`, 'g'), (_, name, port) => `127.0.0.1:${portOf(name, port)}`)
          .replace(/0\.0\.0\.0:(23\d\d)/g, (_, port) => `127.0.0.1:${portOf(host, port)}`);
      const local = {
        host,
        flags: flags.map(replace),
        env: Object.fromEntries(Object.entries(env).map(([name, value]) => [name, replace(value)])),
      };
      const [client, peer, metrics] = portsOf.get(host)! as [number, number, number];
      const hasMetrics = [...flags, ...Object.values(env)].some((text) => text.includes(':2381'));
      const server = await startInstalled({
        kontikid,
        ...local,
        ports: { client, peer },
        readyUrl: `http://127.0.0.1:${hasMetrics ? metrics : client}/readyz`,
      });
      return { ...local, server };
    }),
  );
}
