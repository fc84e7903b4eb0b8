import { SeededRandom } from '@kontiki/std';
import { expect, it } from 'vitest';
import { ByteReader, ByteWriter } from '../encoding/bytes.js';
import { type CommandId, CommandSessions } from './command-sessions.js';
import { PendingCommands } from './pending-commands.js';

function copyOf(sessions: CommandSessions): CommandSessions {
  const writer = new ByteWriter();
  sessions.write(writer);
  const copy = new CommandSessions();
  copy.read(new ByteReader(writer.finish()));
  return copy;
}

it('applies each command once, however often it is proposed again, like a set of all commands', () => {
  for (let seed = 1; seed <= 30; seed++) {
    const random = new SeededRandom(seed);
    const members = [1, 2, 3].map(() => new PendingCommands<number>(random));
    const proposed: { readonly id: CommandId; readonly by: PendingCommands<number> }[] = [];
    const applied = new Set<string>();
    let sessions = new CommandSessions();
    for (let step = 0; step < 300; step++) {
      if (random.int(3) === 0 || proposed.length === 0) {
        const by = members[random.int(3)]!;
        const { id, result } = by.add();
        result.catch(() => {});
        proposed.push({ id, by });
      }
      // Any copy, from any time.
      const { id, by } = proposed[random.int(proposed.length)]!;
      const key = `${id.session}/${id.sequence}`;
      const wasPending = by.isPending(id);
      const isNew = sessions.add(id);
      if (wasPending) expect(isNew, key).toBe(!applied.has(key));
      if (isNew) {
        expect(applied.has(key), `${key} is applied again`).toBe(false);
        applied.add(key);
        by.resolve(id, step);
      }
      if (random.int(10) === 0) by.reject(proposed[random.int(proposed.length)]!.id, new Error('given up'));
      if (random.int(20) === 0) sessions = copyOf(sessions);
    }
  }
});

it('remembers a limited number of sessions', () => {
  const sessions = new CommandSessions();
  for (let session = 1n; session <= 3000n; session++) sessions.add({ session, sequence: 0, pendingFrom: 0 });
  const writer = new ByteWriter();
  sessions.write(writer);
  expect(new ByteReader(writer.finish()).number()).toBe(1000);
  expect(sessions.add({ session: 3000n, sequence: 0, pendingFrom: 0 })).toBe(false);
});
