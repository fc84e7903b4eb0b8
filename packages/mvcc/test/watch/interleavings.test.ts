import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { WatchHub } from '../../src/watch/watch-hub.js';
import { call } from './checked-watcher.js';
import { script, sizes } from './script.js';
import { ScriptedHistory } from './scripted-history.js';
import { WatchScenario } from './watch-scenario.js';

const disk = fc.record({ chunkRevisions: fc.integer({ min: 1, max: 3 }), readMs: fc.constantFrom(0, 20, 50) });

it('delivers all events of its range to every watcher, each once and in order, whatever happens in between', async () => {
  await fc.assert(
    fc.property(sizes, disk, script, async (sizes, disk, steps) => {
      const history = Object.assign(new ScriptedHistory(), disk);
      const hub = new WatchHub(history, history.clock, sizes);
      const scenario = new WatchScenario(
        history,
        {
          watch: (options) => hub.watch(options),
          write: () => call(() => hub.publish(history.revision, history.latest)),
          compact: () => {},
          replace: (missed, back) => {
            const last = history.revision;
            history.exchange(missed, back);
            call(() => hub.replaced(last));
          },
          proceed: () => history.proceed(),
        },
        sizes,
      );
      await scenario.run(steps);
      history.proceed(true);
      await scenario.settle(() => history.openScans + history.pendingTimers > 0);

      expect(hub.status).toMatchObject({ pendingEvents: 0, lagging: 0 });
      for (const watcher of scenario.watchers) watcher.cancel();
      await hub.close();
      expect(hub.status).toMatchObject({ watchers: 0, lagging: 0, pendingEvents: 0, pendingBytes: 0 });
      expect(history.openScans).toBe(0);
    }),
    { numRuns: 500 },
  );
});
