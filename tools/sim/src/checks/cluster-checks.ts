import type { Member, RebuildState } from '@kontiki/cluster';
import type { World } from '../world/world.js';
import { ClientCalls } from './client-calls.js';
import { LeasePromises } from './lease-promises.js';
import { RaftChecks } from './raft/raft-checks.js';
import { StoreModel } from './store-model.js';

/** The members as of the last change that any member has applied. */
export interface Roster {
  readonly index: number;
  readonly members: readonly Member[];
  readonly rebuilds: readonly RebuildState[];
}

/** What is known about a whole cluster, and the checks that need it. */
export class ClusterChecks {
  readonly world: World;
  raft!: RaftChecks;
  model!: StoreModel;
  calls!: ClientCalls;
  /** By the index of an entry: the revision after it, and the error with which it was rejected. */
  results!: { readonly revision: number; readonly error: string | undefined }[];
  roster!: Roster;
  /** By member id: the revision and the position in `model.auth` at which the member was added. */
  additions!: Map<bigint, { readonly revision: number; readonly auth: number }>;
  clusterId: bigint | undefined;
  /** The smallest number of voters so far. */
  fewestVoters: number;
  /** The history begins with the data of the next member that starts. */
  adoptsNextMember = false;
  readonly #leaseShare: number;

  /** @param leaseShare  the share of a TTL that holds although clocks drift */
  constructor(world: World, founders: number, leaseShare: number) {
    this.fewestVoters = founders;
    this.world = world;
    this.#leaseShare = leaseShare;
    this.#reset();
  }

  /** For data that did not come from the log so far, as after a restore. No member may be running. */
  forgetHistory(): void {
    this.#reset();
    this.fewestVoters = 1;
    this.adoptsNextMember = true;
  }

  #reset(): void {
    const { world } = this;
    this.raft = new RaftChecks(world);
    this.model = new StoreModel(world);
    this.calls = new ClientCalls(world, this.model, new LeasePromises(world, this.model, this.#leaseShare));
    this.results = [];
    this.roster = { index: 0, members: [], rebuilds: [] };
    this.additions = new Map();
    this.clusterId = undefined;
  }
}
