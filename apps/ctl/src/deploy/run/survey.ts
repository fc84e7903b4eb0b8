/*
 * Gathers the facts that plans are made from. It changes nothing.
 */
import { urlsToProbe } from '../plan/leaving-members.js';
import type { DataDirectory, Facts, Found, Service } from '../plan/model.js';
import type { Situation } from '../plan/situation.js';
import { closedUrls, inspect } from '../remote/inspect.js';
import { inspectData, storedRevision } from '../remote/member-data.js';
import type { RemoteShell } from '../remote/remote-shell.js';
import { lagSecondsOf } from './backup-checks.js';
import type { Site } from './site.js';

/** Inspects the machines of these services, and opens tunnels through which it asks the running members. */
export async function survey(site: Site, services: readonly Service[], asksMembers = true): Promise<Found> {
  const { cluster, debian } = site;
  const facts = await askEach(site, services, async (shell, service): Promise<Facts> => {
    const found = await inspect(shell, service, debian);
    const { metrics } = service;
    const lagSeconds = metrics && found.state === 'active' ? await lagSecondsOf(shell, metrics) : undefined;
    if (service.role === 'member') await cluster.add(service, shell);
    return { ...found, lagSeconds };
  });
  const running = membersOf(services).filter(({ name }) => (facts.get(name)?.state ?? 'stopped') !== 'stopped');
  const asked = asksMembers ? running.map(({ name }) => name) : [];
  const [members, usage] = await Promise.all([cluster.survey(asked), cluster.usage(asked)]);
  return { facts, ...members, usage };
}

/** @param id  of the restore whose copies are looked for */
export function surveyDirectories(
  site: Site,
  services: readonly Service[],
  id: string,
): Promise<ReadonlyMap<string, readonly DataDirectory[]>> {
  return askEach(site, membersOf(services), (shell, service) => inspectData(shell, service, id));
}

/** Like {@link survey}, with the members' directories and revisions. */
export async function surveyData(site: Site, services: readonly Service[], id: string): Promise<Found> {
  const found = await survey(site, services);
  const revisions = await askEach(site, membersOf(services), async (shell, service) => {
    const { data, state } = found.facts.get(service.name)!;
    if (data === undefined) return undefined;
    const isStopped = state === 'stopped' || state === 'crashed';
    return isStopped ? storedRevision(shell, service) : found.usage!.get(service.name)?.revision;
  });
  return { ...found, revisions, directories: await surveyDirectories(site, services, id) };
}

/** Tries the addresses of the members that a command cannot stop, from the other machines. */
export async function withOpenUrls(site: Site, situation: Situation): Promise<Situation> {
  const urls = [...new Set(urlsToProbe(situation))];
  const services = urls.length === 0 ? [] : situation.targets.map(({ service }) => service);
  const answers = [...(await askEach(site, services, (shell) => closedUrls(shell, urls))).values()];
  const openUrls = new Set(urls.filter((url) => answers.some((closed) => !closed.includes(url))));
  return { ...situation, found: { ...situation.found, openUrls } };
}

/** Asks all machines that were reached at once. @returns the answers by the name of the service */
export async function askEach<Answer>(
  { shells }: Site,
  services: readonly Service[],
  ask: (shell: RemoteShell, service: Service) => Promise<Answer | undefined>,
): Promise<ReadonlyMap<string, Answer>> {
  const reached = services.filter(({ machine }) => shells.has(machine));
  const results = await Promise.allSettled(reached.map((service) => ask(shells.get(service.machine)!, service)));
  const answers = new Map<string, Answer>();
  for (const [i, result] of results.entries()) {
    const { name, machine } = reached[i]!;
    if (result.status === 'rejected')
      throw new Error(`${machine} cannot be inspected: ${result.reason.message}`, { cause: result.reason });
    if (result.value !== undefined) answers.set(name, result.value);
  }
  return answers;
}

export function membersOf(services: readonly Service[]): readonly Service[] {
  return services.filter(({ role }) => role === 'member');
}
