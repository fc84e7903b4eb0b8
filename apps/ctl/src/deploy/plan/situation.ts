/*
 * Joins what the folder wants with what was found, for the rules of the plan.
 */
import { mayBootstrap } from './member-config.js';
import {
  type ClusterFacts,
  configOf,
  configPathOf,
  type DeployOptions,
  type Facts,
  type Found,
  type Service,
  type Usage,
  type Wanted,
} from './model.js';

/** A service on a machine that was reached. */
export interface Target {
  readonly service: Service;
  readonly facts: Facts;
  readonly isRunning: boolean;
  readonly isReady: boolean;
  /** Its config.yml on the machine. */
  readonly config: string | undefined;
  /** Its entry in the running cluster. */
  readonly member: ClusterFacts['members'][number] | undefined;
  /** For messages. */
  readonly title: string;
}

export interface Situation {
  readonly wanted: Wanted;
  readonly found: Found;
  readonly options: DeployOptions;
  readonly cluster: ClusterFacts | undefined;
  readonly usage: ReadonlyMap<string, Usage>;
  /** With `--files-only`, the named ones. */
  readonly targets: readonly Target[];
  readonly members: readonly Target[];
  readonly unreachable: readonly Service[];
  /** Whether anything shows that the cluster has run. If so, no member may create it again. */
  readonly isFounded: boolean;
}

export function situationOf(wanted: Wanted, found: Found, options: DeployOptions): Situation {
  const { facts: all, ready, cluster, usage = new Map() } = found;
  const selected = wanted.services.filter(({ name }) => options.filesOnly?.includes(name) ?? true);
  const targets = selected.flatMap((service): Target[] => {
    const { name, machine } = service;
    const facts = all.get(name);
    if (facts === undefined) return [];
    const peerUrl = wanted.members.find((each) => each.name === name)?.peerUrl ?? '';
    const member = cluster?.members.find(({ peerUrls }) => peerUrls.includes(peerUrl));
    const [isRunning, config] = [facts.state !== 'stopped', facts.texts.get(configPathOf(service))];
    return [{ service, facts, isRunning, isReady: ready.has(name), config, member, title: `${name} on ${machine}` }];
  });
  const isFounded =
    cluster !== undefined ||
    wanted.services.some((service) => service.role === 'member' && !mayBootstrap(configOf(service))) ||
    targets.some(
      ({ facts: { record, data }, config }) =>
        record?.stage === 'founded' ||
        (config !== undefined && !mayBootstrap(config)) ||
        (data !== undefined && record?.stage !== 'founding'),
    );
  return {
    wanted,
    found,
    options,
    cluster,
    usage,
    targets,
    members: targets.filter(({ service }) => service.role === 'member'),
    unreachable: selected.filter(({ name }) => !all.has(name)),
    isFounded,
  };
}

/** The service as it is after a step that stops it. */
export function asStopped(target: Target): Target {
  return { ...target, isRunning: false, isReady: false };
}
