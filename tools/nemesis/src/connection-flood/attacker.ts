import { AttackConnections } from './attack-connections.js';
import { STAGES } from './stages.js';

/** The settings of an attacking process, sent in its first message. */
export interface AttackSettings {
  readonly stage: string;
  readonly port: number;
  readonly connections: number;
  readonly addresses: readonly string[];
}

const REPORT_MS = 100;

process.once('message', ({ stage: name, port, connections, addresses }: AttackSettings) => {
  const stage = STAGES.find((each) => each.name === name)!;
  const attack = new AttackConnections(stage, port, addresses);
  attack.keep(connections);
  setInterval(() => {
    attack.keep(connections);
    process.send?.(attack.counts);
  }, REPORT_MS);
});
process.once('disconnect', () => process.exit());
