// @ts-check
import { BaseSequencer } from 'vitest/node';

/** @import { TestSpecification } from 'vitest/node' */

/**
 * The files that take longest, in this order. Begun last, one of them would keep a single core busy while the others idle.
 * The reporter lists the slowest at the end of each run.
 */
export const LONGEST = [
  'tools/nemesis/test/e2e/scenarios.test.ts',
  'apps/ctl/test/e2e/backup.test.ts',
  'tools/acceptance/test/e2e/acceptance.test.ts',
  'tools/acceptance/test/e2e/guides.test.ts',
  'apps/ctl/test/compat/etcdctl.test.ts',
  'tools/sim/test/property/sim.test.ts',
  'apps/server/test/compat/mixed.test.ts',
  'tools/nemesis/test/e2e/cluster.test.ts',
  'tools/compat/test/e2e/control-plane.test.ts',
  'tools/compat/test/compat/planted.test.ts',
];

/** Begins with the files that take longest. Vitest only knows them if the same checkout has run them before. */
export default class LongestFirst extends BaseSequencer {
  /**
   * @override
   * @param {TestSpecification[]} files
   */
  async sort(files) {
    const sorted = await super.sort(files);
    /** @param {TestSpecification} file */
    const placeOf = ({ moduleId }) => {
      const place = LONGEST.findIndex((name) => moduleId.endsWith(name));
      return place === -1 ? LONGEST.length : place;
    };
    return sorted.toSorted((a, b) => placeOf(a) - placeOf(b));
  }
}
