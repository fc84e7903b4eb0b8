/*
 * A lowered limit that today's data nearly fills would stop the writes soon after the restart, which no check of
 * readiness shows.
 */

import { SETTINGS_FILE } from '../../cluster-folder/names.js';
import { limitsIn } from '../../cluster-folder/setting-values.js';
import { configOf } from './model.js';
import type { Situation, Target } from './situation.js';

const MAX_FILL = 0.8;
/** Room for the users and the first keys of a new cluster. */
const MIN_USED_BYTES = 16_384;
const LIMITS = [
  ['quota', 'quota-backend-bytes', 'compact and defragment'],
  ['memory', 'memory-budget', 'delete keys'],
] as const;

export function loweredLimit({ service, config }: Target, { usage }: Situation): string | undefined {
  const [wanted, stored] = [limitsIn(configOf(service)), config === undefined ? undefined : limitsIn(config)];
  for (const [kind, key, remedy] of LIMITS) {
    const all = [...usage.values()].map((each) => each[kind]);
    // A new member is compared with the others.
    const before =
      usage.get(service.name)?.[kind].limitBytes ?? stored?.[kind] ?? Math.min(...all.map((each) => each.limitBytes));
    const usedBytes = Math.max(MIN_USED_BYTES, ...all.map((each) => each.usedBytes));
    if (wanted[kind] >= before || usedBytes < MAX_FILL * wanted[kind]) continue;
    return (
      `would soon refuse writes: ${key} would be ${wanted[kind]} bytes, and the data needs ${usedBytes} today. ` +
      `Set it to more than ${Math.ceil(usedBytes / MAX_FILL)} in ${SETTINGS_FILE} or its config.yml, or first ${remedy}`
    );
  }
  return undefined;
}
