import type { Message, ProposeMessage, RaftStatus } from '@kontiki/raft';
import { noopLogger } from '@kontiki/std';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { ForwardedProposals } from './forwarded-proposals.js';

const MAX_BYTES = 5000;
const steps = fc.array(
  fc.oneof(
    { arbitrary: fc.array(fc.constantFrom(10, 1023, 1024, 3000), { minLength: 1, maxLength: 3 }), weight: 4 },
    fc.constantFrom('apply', 'elect', 'refuse'),
  ),
  { size: 'medium' },
);

it('long entries are dropped while too many are not applied, short ones never, and a term logs that once', async () => {
  await fc.assert(
    fc.property(steps, (all) => {
      /** The lengths of the entries of each message that raft has appended in this term, until it is applied. */
      let unapplied: number[][] = [];
      let [term, applied, isRefusing] = [1, 0, false];
      const received: number[] = [];
      const [warned, dropping] = [[] as number[], new Set<number>()];
      const driver = {
        status: () => ({ term, applied, last: applied + unapplied.flat().length }) as RaftStatus,
        receive(message: Message) {
          const lengths = (message as ProposeMessage).entries.map(({ data }) => data.length);
          received.push(...lengths);
          if (!isRefusing) unapplied.push(lengths);
        },
      };
      const logger = { ...noopLogger, warn: () => void warned.push(term) };
      const forwarded = new ForwardedProposals({ driver, logger, maxBytes: () => MAX_BYTES });
      for (const step of all) {
        if (step === 'apply') applied += unapplied.shift()?.length ?? 0;
        else if (step === 'elect') [term, unapplied] = [term + 1, []];
        else if (step === 'refuse') isRefusing = !isRefusing;
        else {
          const isFull = unapplied.flat().reduce((sum, bytes) => sum + (bytes < 1024 ? 0 : bytes), 0) >= MAX_BYTES;
          const wanted = step.filter((bytes) => bytes < 1024 || !isFull);
          if (wanted.length < step.length) dropping.add(term);
          const entries = step.map((bytes) => ({ kind: 'normal', data: new Uint8Array(bytes) }));
          forwarded.receive({ type: 'propose', entries } as unknown as ProposeMessage);
          expect(received.splice(0)).toEqual(wanted);
        }
      }
      expect(warned).toEqual([...dropping]);
    }),
  );
});
