import { between } from '@kontiki/sim/internal';
import type { Fault } from '../world/faults.js';
import type { Cluster } from './cluster.js';

/** The faults that need to know the leader. */
export function leaderFaults(clusterOf: () => Cluster): Readonly<Record<string, Fault>> {
  return {
    /** A follower's writes commit without its knowledge. It learns of them from the next leader, often by a snapshot. */
    'unreported commits'({ world, conditions, random, target, signal }) {
      const leader = clusterOf().leader?.host;
      if (leader === undefined || leader === target) return false;
      const heal = conditions.add(() => world.simulation.network.cut(leader.name, target.name));
      signal.addEventListener('abort', heal);
      world.after(between(random, 100, 800), () => {
        if (!signal.aborted) leader.end('power cut');
      });
      return `by ${leader.name}`;
    },
  };
}
