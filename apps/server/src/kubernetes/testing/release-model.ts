import assert from 'node:assert/strict';
import { decideLeading } from '../decide-leading.js';
import { decideLeaving } from '../decide-leaving.js';
import { decideWaiting } from '../decide-waiting.js';
import { decideWithoutLeader } from '../decide-without-quorum.js';
import { type ClusterRecord, type Obstacle, ordinalsBelow, type PodReport, type Release, type Seat } from '../facts.js';

export const PODS = 5;
const URL = 'address';

interface Cluster {
  readonly token: string;
  seats: readonly Seat[];
  leader?: bigint | undefined;
}

interface Volume {
  data?: { readonly cluster: Cluster; readonly id: bigint };
  prepared?: string | undefined;
}

interface Pod {
  /** `undefined`: there is no claim. */
  volume?: Volume | undefined;
  /** `undefined`: it does not run. */
  process?: { isLeaving?: boolean; hasStayed?: boolean; prepared?: string } | undefined;
  isCutOff?: boolean;
}

/**
 * A release whose pods take the steps that the decisions name, one at a time. Raft is a list of members that has a
 * leader while a majority is connected. A step that breaks a promise fails an assertion.
 */
export class ReleaseModel {
  members: number;
  replicas: number;
  record: ClusterRecord = {};
  readonly pods: readonly Pod[] = ordinalsBelow(PODS).map(() => ({}));
  /** The latest one. */
  cluster: Cluster | undefined;
  /** Of each pod, at its last turn. */
  readonly obstacles: Map<number, Obstacle> = new Map();
  #count = 0;
  #mayBootstrap = true;

  constructor(members: number) {
    this.members = members;
    this.replicas = members;
  }

  setMembers(members: number): void {
    this.members = members;
    this.#scale(members);
  }

  request(request: string): void {
    this.record = { ...this.record, request };
    this.#mayBootstrap ||= request !== 'recover';
  }

  start(ordinal: number): void {
    const pod = this.pods[ordinal]!;
    if (ordinal >= this.replicas) return;
    pod.volume ??= {};
    pod.process ??= {};
  }

  kill(ordinal: number): void {
    this.pods[ordinal]!.process = undefined;
  }

  loseVolume(ordinal: number): void {
    this.kill(ordinal);
    this.pods[ordinal]!.volume = undefined;
  }

  get hasQuorum(): boolean {
    const voters = this.cluster?.seats.filter(({ isLearner }) => !isLearner) ?? [];
    return 2 * voters.filter((seat) => this.#isUp(seat)).length > voters.length;
  }

  /** Lets a pod decide, and take one step. */
  turn(ordinal: number, { hasApi = true, isOverdue = false }: { hasApi?: boolean; isOverdue?: boolean } = {}): void {
    const { process } = this.pods[ordinal]!;
    this.obstacles.delete(ordinal);
    if (process === undefined) return;
    const seat = this.#seatOf(ordinal);
    if (seat === undefined) return process.isLeaving ? this.kill(ordinal) : this.#wait(ordinal, hasApi);
    const cluster = this.cluster!;
    if (this.#hasLeader(ordinal)) {
      this.#change(seat, { isStarted: true });
      if (!cluster.seats.some((each) => each.id === cluster.leader && this.#isUp(each)) && !seat.isLearner) {
        cluster.leader = seat.id;
      }
    }
    if (!hasApi) return;
    const hadQuorum = this.hasQuorum;
    if (!this.#hasLeader(ordinal)) this.#runWithoutLeader(ordinal);
    else if (cluster.leader === seat.id) this.#lead(ordinal, seat);
    assert.ok(this.hasQuorum || !hadQuorum, 'a step has taken the quorum');
    if (process.isLeaving && this.#seatOf(ordinal) !== undefined) this.#leave(ordinal, isOverdue);
  }

  #wait(ordinal: number, hasApi: boolean): void {
    const { process, volume } = this.pods[ordinal] as { process: NonNullable<Pod['process']>; volume: Volume };
    const pods = this.#reports(ordinal);
    const views = [...pods]
      .filter(([, { state }]) => state === 'running')
      .map(([each]) => ({
        from: `${each}`,
        clusterId: 1n,
        isCurrent: this.#hasLeader(each),
        seats: this.cluster!.seats,
      }));
    const step = decideWaiting({
      ordinal,
      url: URL,
      mayBootstrap: true,
      prepared: volume.prepared === this.record.cluster ? volume.prepared : process.prepared,
      release: hasApi ? this.#release : undefined,
      views,
      pods,
      spareClaims: ordinalsBelow(PODS).filter(
        (each) => each >= Math.max(this.replicas, this.record.size ?? 0) && this.pods[each]!.volume !== undefined,
      ),
    });
    if (step.kind === 'wait') this.obstacles.set(ordinal, step.obstacle);
    else if (step.kind === 'scale') this.#scale(step.replicas);
    else if (step.kind === 'prepare') process.prepared = volume.prepared = `token-${++this.#count}`;
    else if (step.kind === 'claim') this.record = { cluster: step.token, size: ordinal + 1 };
    else if (step.kind === 'join') {
      const seat = this.cluster!.seats.find((each) => each.ordinal === ordinal)!;
      assert.ok(!seat.isStarted, 'a member has returned without its data');
      volume.data = { cluster: this.cluster!, id: seat.id };
    } else {
      assert.ok(this.#mayBootstrap, 'a second cluster was bootstrapped unasked');
      // Only the data of a removed member may go on beside other data, which must be of removed members too.
      const isInTheWay = (pod: Pod, each: number): unknown => (volume.data ? this.#seatOf(each) : pod.volume?.data);
      assert.ok(!this.pods.some(isInTheWay), 'a cluster was bootstrapped beside data');
      this.#mayBootstrap = (this.record.request ?? 'recover') !== 'recover';
      const seat = { ...this.#newSeat(ordinal), isLearner: false };
      this.cluster = { token: step.token, seats: [seat] };
      volume.data = { cluster: this.cluster, id: seat.id };
      volume.prepared = undefined;
    }
  }

  #lead(ordinal: number, own: Seat): void {
    const cluster = this.cluster!;
    const { seats } = cluster;
    const step = decideLeading({
      ...{ ordinal, url: URL, memberId: own.id, cluster: `id of ${cluster.token}`, release: this.#release, seats },
      healthy: new Set(seats.filter((seat) => this.#isUp(seat)).map(({ id }) => id)),
      pods: this.#reports(ordinal),
      isRebuilding: false,
    });
    if (step === undefined) return;
    if (step.kind === 'wait') this.obstacles.set(ordinal, step.obstacle);
    else if (step.kind === 'scale') this.#scale(step.replicas);
    else if (step.kind === 'record') [this.record, this.#mayBootstrap] = [step.record, false];
    else if (step.kind === 'add') cluster.seats = [...seats, this.#newSeat(step.ordinal)];
    else if (step.kind === 'want voters') {
      const learner = step.voters.find(({ isLearner }) => isLearner);
      if (!step.voters.some(({ id }) => id === own.id)) cluster.leader = step.voters[0]!.id;
      // The autopilot promotes no learner that does not keep up.
      else if (this.#isUp(learner!)) this.#change(learner!, { isLearner: false });
    } else {
      assert.ok(step.kind !== 'update' && step.kind !== 'replace');
      assert.notEqual(step.seat.id, own.id, 'the leader has removed itself');
      const hasData = this.pods[step.seat.ordinal!]!.volume?.data?.id === step.seat.id;
      assert.ok(!hasData || step.seat.isLearner || step.seat.ordinal! >= this.members, 'a wanted voter was removed');
      const others = seats.filter(({ id }) => id !== step.seat.id);
      cluster.seats = step.kind === 'rebuild' ? [...others, this.#newSeat(step.seat.ordinal!)] : others;
    }
  }

  #runWithoutLeader(ordinal: number): void {
    const cluster = this.cluster!;
    const step = decideWithoutLeader({
      ordinal,
      release: this.#release,
      seats: cluster.seats,
      pods: this.#reports(ordinal),
    });
    if (step.kind === 'wait') this.obstacles.set(ordinal, step.obstacle);
    else if (step.kind === 'scale') this.#scale(step.replicas);
    else {
      const voters = cluster.seats.filter(({ isLearner }) => !isLearner);
      const left = voters.filter((seat) => this.pods[seat.ordinal!]!.volume?.data?.id === seat.id);
      assert.ok(this.record.request === 'recover' && 2 * left.length <= voters.length, 'a quorum was split off');
      this.record = { ...this.record, request: undefined };
      cluster.seats = [{ ...this.#seatOf(ordinal)!, isLearner: false }];
    }
  }

  #leave(ordinal: number, isOverdue: boolean): void {
    const { seats } = this.cluster!;
    const process = this.pods[ordinal]!.process!;
    const { hasStayed = false } = process;
    const step = decideLeaving({
      ordinal,
      url: URL,
      release: this.#release,
      seats,
      pods: this.#reports(ordinal),
      hasStayed,
      isOverdue,
      isUpdate: false,
    });
    process.hasStayed = true;
    if (step.kind === 'scale') this.#scale(step.replicas);
    if (step.kind !== 'stop') return;
    const hadQuorum = this.hasQuorum;
    this.kill(ordinal);
    // Kubernetes replaces a terminated pod in any case, and two voters cannot spare one.
    const canSpareOne = seats.filter(({ isLearner }) => !isLearner).length > 2;
    assert.ok(this.hasQuorum || !hadQuorum || !canSpareOne, 'a pod has stopped although the quorum needed it');
  }

  #scale(replicas: number): void {
    this.replicas = replicas;
    for (const [ordinal, { process }] of this.pods.entries()) {
      if (ordinal < replicas || process === undefined || process.isLeaving) continue;
      process.isLeaving = true;
      if (this.#seatOf(ordinal) === undefined) this.kill(ordinal);
      else this.#leave(ordinal, false);
    }
  }

  get #release(): Release {
    const { members, replicas, record } = this;
    return { members, replicas, record, isAdopted: false, isDisposable: false };
  }

  #reports(asking: number): ReadonlyMap<number, PodReport> {
    const reports = new Map<number, PodReport>();
    for (const [ordinal, { process, volume, isCutOff }] of this.pods.entries()) {
      if (process === undefined || (ordinal !== asking && (isCutOff || this.pods[asking]!.isCutOff))) continue;
      const seat = this.#seatOf(ordinal);
      const running = { hasLeader: this.#hasLeader(ordinal), commit: 0, isLeaving: process.isLeaving === true };
      reports.set(ordinal, seat ? { state: 'running', ...running } : { state: volume!.data ? 'stale' : 'empty' });
    }
    return reports;
  }

  /** The member whose data the pod has. */
  #seatOf(ordinal: number): Seat | undefined {
    return this.cluster?.seats.find(({ id }) => id === this.pods[ordinal]!.volume?.data?.id);
  }

  #isUp({ id, ordinal }: Seat): boolean {
    const { process, volume, isCutOff } = this.pods[ordinal!]!;
    return process !== undefined && volume?.data?.id === id && !isCutOff;
  }

  #hasLeader(ordinal: number): boolean {
    return this.hasQuorum && !this.pods[ordinal]!.isCutOff;
  }

  #newSeat(ordinal: number): Seat {
    return { id: BigInt(++this.#count), url: `${ordinal}`, ordinal, isLearner: true, isStarted: false };
  }

  #change({ id }: Seat, changes: Partial<Seat>): void {
    this.cluster!.seats = this.cluster!.seats.map((seat) => (seat.id === id ? { ...seat, ...changes } : seat));
  }
}
