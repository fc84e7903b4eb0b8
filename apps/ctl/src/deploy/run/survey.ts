import type { Facts, Found, Service } from '../plan/model.js';
import { inspect } from '../remote/inspect.js';
import { lagSecondsOf } from './backup-checks.js';
import type { Machines } from './machines.js';
import type { TunnelledCluster } from './tunnelled-cluster.js';

export interface SurveyOptions {
  readonly machines: Machines;
  /** Gets a tunnel to each member whose machine was reached. */
  readonly cluster: TunnelledCluster;
  /** The contents of `--package`. */
  readonly debian?: Uint8Array | undefined;
  readonly asksMembers: boolean;
}

/** Inspects the machines of these services, and asks the running members about their cluster. */
export async function survey(
  services: readonly Service[],
  { machines, cluster, debian, asksMembers }: SurveyOptions,
): Promise<Found> {
  const facts = new Map<string, Facts>();
  const inspections = services.map(async (service) => {
    const shell = machines.shells.get(service.machine);
    if (shell === undefined) return;
    const found = await inspect(shell, service, debian).catch((cause: Error) => {
      throw new Error(`${service.machine} cannot be inspected: ${cause.message}`, { cause });
    });
    const { metrics } = service;
    const lagSeconds = metrics && found.state === 'active' ? await lagSecondsOf(shell, metrics) : undefined;
    facts.set(service.name, { ...found, lagSeconds });
    if (service.role === 'member') await cluster.add(service, shell);
  });
  for (const result of await Promise.allSettled(inspections)) if (result.status === 'rejected') throw result.reason;
  const running = services.filter(
    ({ role, name }) => role === 'member' && (facts.get(name)?.state ?? 'stopped') !== 'stopped',
  );
  const asked = asksMembers ? running.map(({ name }) => name) : [];
  const [members, usage] = await Promise.all([cluster.survey(asked), cluster.usage(asked)]);
  return { facts, ...members, usage };
}
