import type { Settings } from '../cluster/settings.js';

/** Snapshots and segments are so small that a few writes reach them. The flags of a machine override these. */
export const SETTINGS: Settings = {
  voters: 0,
  electionMs: 500,
  flags: [
    ...['--snapshot-count=15', '--snapshot-catchup-entries=5', '--backend-batch-interval=3ms'],
    ...['--heartbeat-interval=100', '--election-timeout=500', '--strict-reconfig-check=false'],
  ],
  limits: {
    wal: { segmentBytes: 3000 },
    files: { segmentBytes: 6000, cacheBytes: 20_000 },
    responses: { maxWholeBytes: 2 ** 20, maxStallMs: 30_000 },
  },
  hasTransportFaults: false,
  // Otherwise each change of the members would have to wait until the connections count as healthy.
  connectionAgeMs: 60_000,
  hasProxy: false,
  hasLearner: false,
  priorities: [],
};
