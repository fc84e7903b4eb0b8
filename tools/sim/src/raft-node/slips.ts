/* Mistakes of an operator. After each, the cluster has to go on with one history. */
import { chance, pick } from '@kontiki/sim/internal';
import { History } from './history.js';
import { createFile } from './lists.js';
import { addressOf, CALL_TIMEOUT_MS, type NodeHost, peersOf } from './node-host.js';
import { awaitWrite, leaderOf, membersOf, type Operator, type Slip } from './operator.js';

/** Those that may be made in the midst of other faults. */
export const SLIPS: Readonly<Record<string, Slip>> = {
  'forgotten join'(operator, node) {
    const { cluster, random } = operator;
    const id = operator.newId();
    const peers = peersOf(chance(random, 500) ? [] : node.members.map((member) => member.id));
    const stranger = operator.setUp({ id, peers, history: new History() });
    operator.expectRefusal(
      stranger,
      () => leaderOf(cluster)?.node?.members.some((member) => member.id === id) === true,
    );
    return addAndPromote(operator, node, id, addressOf(id));
  },

  'wrong address'(operator, node) {
    const machine = pick(operator.random, ['nowhere', pick(operator.random, operator.cluster.hosts).host.name]);
    return addAndPromote(operator, node, operator.newId(), addressOf(machine));
  },

  'address in another cluster'(operator, node) {
    const [id, history] = [operator.newId(), new History()];
    const peers = { 1: addressOf(`x${id}`), [String(id)]: addressOf(id) };
    operator.setUp({ id: 1n, name: `x${id}`, peers, history });
    operator.setUp({ id, peers, history });
    operator.cluster.world.after(
      operator.random.int(2000),
      () => void addAndPromote(operator, node, id, addressOf(id)),
    );
    return Promise.resolve();
  },

  'promise from apply'(operator) {
    const stranger = operator.setUp({ id: operator.newId(), peers: {}, history: new History(), kind: 'promise' });
    operator.expectRefusal(stranger);
    return Promise.resolve();
  },
};

/** Those that need a cluster without other faults. */
export const CALM_SLIPS: Readonly<Record<string, Slip>> = {
  'copied directory'(operator) {
    const { cluster, random } = operator;
    const members = membersOf(cluster);
    if (members.length < 2) return false;
    const original = pick(random, members);
    const { disk } = original.host.machine;
    const files = disk.paths().filter((path) => !path.includes('LOCK'));
    const contents = files.map((path) => disk.contents(path).slice());
    const id = chance(random, 300) ? operator.newId() : original.id;
    const history = new History(cluster.history.commands, cluster.history);
    const copy = operator.setUp({ id, name: 'copy', history, kind: original.kind });
    copy.prepare = async ({ fileSystem }) => {
      for (const [at, path] of files.entries()) {
        await fileSystem.makeDirectory(path.slice(0, path.lastIndexOf('/')));
        await createFile(fileSystem, path, contents[at]!);
      }
    };
    operator.expectRefusal(copy);
    return Promise.resolve();
  },

  'wiped member founds again'(operator, node) {
    const voters = votersOf(operator);
    const wiped = pick(operator.random, voters);
    if (voters.length < 3 || wiped.node === node || wiped.peers === undefined) return false;
    wiped.host.end('kill', 'its disk is lost');
    wiped.host.machine.disk.wipe();
    wiped.history = new History();
    if (chance(operator.random, 500)) wiped.peers = {};
    operator.expectRefusal(wiped);
    return Promise.resolve();
  },

  'more peers for a running cluster'(operator, node) {
    const added = [operator.newId(), operator.newId()];
    const peers = peersOf([...membersOf(operator.cluster).map(({ id }) => id), ...added]);
    const history = new History();
    for (const id of added) operator.expectRefusal(operator.setUp({ id, peers, history }));
    const restarted = membersOf(operator.cluster).find((each) => each.node === node)!;
    restarted.peers = peers;
    restarted.host.end('kill', 'it gets other peers');
    return Promise.resolve();
  },

  'id of a voter for a learner'(operator, node) {
    const { id } = pick(operator.random, votersOf(operator));
    const change = operator.change('addLearner', id, node.addLearner(id, addressOf('nowhere')));
    return settled(operator, change).then(async () => {
      if (await change) operator.cluster.world.fail('promotion', `n${id} has lost its vote`);
    });
  },

  'voter that does not exist'(operator, node) {
    const id = operator.newId();
    return settled(operator, operator.change('addVoter', id, node.addVoter(id, addressOf('nowhere'))));
  },

  'removal of the wrong member'(operator, node) {
    const voters = votersOf(operator);
    const others = voters.filter((each) => each.node !== node);
    if (voters.length < 3) return false;
    const [down, removed] = others.splice(operator.random.int(others.length - 1), 2) as [NodeHost, NodeHost];
    down.host.isHeldDown = true;
    down.host.end('kill', 'it is down');
    return settled(operator, operator.change('removeMember', removed.id, node.removeMember(removed.id))).then(
      async () => {
        await awaitWrite(operator.cluster, voters);
        down.host.isHeldDown = false;
        down.host.start();
      },
    );
  },
};

const addAndPromote = async (
  operator: Operator,
  node: Parameters<Slip>[1],
  id: bigint,
  address: string,
): Promise<void> => {
  if (await operator.change('addLearner', id, node.addLearner(id, address))) await operator.promote(node, id);
};

function votersOf({ cluster }: Operator): NodeHost[] {
  const { voters } = leaderOf(cluster)!.node!.status().confState;
  return membersOf(cluster).filter(({ id }) => voters.includes(id));
}

/** Waits for a change, and for a removed member to end. */
async function settled({ cluster: { world } }: Operator, change: Promise<boolean>): Promise<void> {
  await world.settle('calls end', CALL_TIMEOUT_MS + 100, 'a change of the members', change);
  await world.pass(CALL_TIMEOUT_MS);
}
