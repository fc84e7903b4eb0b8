import { RaftError } from '@kontiki/raft';
import { recoverRaftNode, restoreRaftNode } from '@kontiki/raft/node';
import { chance, pick } from '@kontiki/sim/internal';
import { History } from './history.js';
import { createFile } from './lists.js';
import { CALL_TIMEOUT_MS, DIRECTORY, type NodeHost } from './node-host.js';
import { awaitRecovery, awaitWrite, type Operator } from './operator.js';

const SAVED = '/saved';

/**
 * All members lose their power. The operator takes them for lost but one, and makes that a new cluster: from its directory, or
 * on an empty disk from a snapshot. The others return nevertheless.
 */
export async function strikeDisaster(operator: Operator): Promise<void> {
  const { cluster, random } = operator;
  const { world, hosts, history } = cluster;
  await awaitRecovery(cluster);
  await awaitWrite(cluster, hosts);
  await world.pass(random.int(2000));
  const survivor = pick(random, hosts);
  const { id, host } = survivor;
  const isRestore = chance(random, 400);
  const acknowledged = [...history.commands];
  if (isRestore)
    await world.settle('calls end', 2 * CALL_TIMEOUT_MS, 'saveSnapshot', survivor.node!.saveSnapshot(SAVED));
  const saved = isRestore ? host.machine.disk.contents(SAVED).slice() : undefined;
  cluster.history = survivor.history = new History(isRestore ? acknowledged : survivor.state, history);
  for (const each of hosts) {
    each.host.isHeldDown = each !== survivor;
    each.host.end('power cut', 'disaster');
    if (each !== survivor) returnLater(operator, each);
  }
  if (isRestore) host.machine.disk.wipe();
  world.count(`branch ${isRestore ? 'restore' : 'recovery'}`);
  survivor.prepare = async (ports) => {
    const options = { id, directory: DIRECTORY, ports };
    if (saved === undefined) return recoverRaftNode(options);
    const snapshot = `${SAVED}-${random.bits64()}`;
    await createFile(ports.fileSystem, snapshot, saved);
    return restoreRaftNode({ ...options, snapshot }).catch((error: unknown) => {
      // It was complete when the power failed.
      if (!(error instanceof RaftError && error.message.includes('belongs to a member'))) throw error;
    });
  };
  if (chance(random, 500)) {
    host.machine.disk.interceptCall(1 + random.int(60), () => world.after(0, () => host.end('power cut')));
  }
  await world.await('recovery', 10 * CALL_TIMEOUT_MS, () =>
    survivor.prepare ? 'the procedure has not ended' : undefined,
  );
}

function returnLater(operator: Operator, old: NodeHost): void {
  const { cluster, random } = operator;
  operator.expectRefusal(old);
  cluster.world.after(random.int(8000), () => {
    old.host.isHeldDown = false;
    old.host.start();
  });
}
