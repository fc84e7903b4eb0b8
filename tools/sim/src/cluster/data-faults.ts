import { chance, pick } from '@kontiki/sim/internal';
import type { Fault, Strike } from '../world/faults.js';
import type { Cluster } from './cluster.js';
import type { MemberHost } from './member-host.js';

/** The faults that destroy data. They hit one member at a time, and only if two other voters have the data. */
export function dataFaults(clusterOf: () => Cluster): Readonly<Record<string, Fault>> {
  const victimOf = ({ target }: Strike): MemberHost | undefined => {
    const cluster = clusterOf();
    const victim = cluster.hosts.find(({ host }) => host === target);
    const isMember = cluster.members.some(({ id }) => id === victim?.id);
    return isMember && cluster.voters.length >= 3 && cluster.isWhole ? victim : undefined;
  };
  return {
    'bit rot'(strike) {
      const { random, target } = strike;
      const { disk } = target.machine;
      const victim = victimOf(strike);
      const paths = disk.paths().filter((path) => path.startsWith('/data/member/') && disk.contents(path).length > 0);
      if (victim === undefined || paths.length === 0) return false;
      const path = pick(random, paths);
      // Not in the zeros that the log has allocated.
      const bit = random.int(8 * (disk.contents(path).findLastIndex((byte) => byte !== 0) + 1) || 1);
      victim.damagedId = victim.id;
      const files = paths.filter((each) => each.endsWith('.kvs'));
      if (files.length > 1 && chance(random, 400)) {
        const lost = pick(random, files);
        void target.process?.fileSystem.remove(lost).catch(() => {});
        target.end('kill');
        return `${lost} is lost`;
      }
      disk.flipBit(path, bit);
      if (chance(random, 300)) target.end('kill');
      return `bit ${bit} of ${path}`;
    },
    'lost disk'(strike) {
      const victim = victimOf(strike);
      if (victim === undefined) return false;
      victim.damagedId = victim.id;
      // It has forgotten its votes, so it must not run under its old id.
      victim.host.isDisabled = true;
      victim.host.end('power cut');
      victim.host.machine.disk.wipe();
      return undefined;
    },
  };
}
