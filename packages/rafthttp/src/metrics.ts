import { type Counter, type Gauge, type Histogram, noopCounter, noopGauge, noopHistogram } from '@kontiki/std';

/** @param remote  id of the other member in hexadecimal, or `unknown` */
export interface PeerMetrics {
  /** 1 while the streams of both directions are open. */
  active(remote: string): Gauge;
  /** 1 for each member of the cluster; 0 after its removal. */
  known(remote: string): Gauge;
  disconnected(remote: string): Counter;
  sentBytes(remote: string): Counter;
  receivedBytes(remote: string): Counter;
  /** Counts messages that were dropped or lost with a connection. */
  sentFailures(remote: string): Counter;
  /** Counts invalid frames, and messages that were not for this member. */
  receivedFailures(remote: string): Counter;
  roundTripSeconds(remote: string): Histogram;
  snapshotsSending(remote: string): Gauge;
  snapshotSent(remote: string): Counter;
  snapshotSendFailures(remote: string): Counter;
  snapshotSendSeconds(remote: string): Histogram;
  snapshotsReceiving(remote: string): Gauge;
  snapshotReceived(remote: string): Counter;
  snapshotReceiveFailures(remote: string): Counter;
  snapshotReceiveSeconds(remote: string): Histogram;
}

const counter = (): Counter => noopCounter;
const gauge = (): Gauge => noopGauge;
const histogram = (): Histogram => noopHistogram;

export const SILENT_METRICS: PeerMetrics = {
  active: gauge,
  known: gauge,
  disconnected: counter,
  sentBytes: counter,
  receivedBytes: counter,
  sentFailures: counter,
  receivedFailures: counter,
  roundTripSeconds: histogram,
  snapshotsSending: gauge,
  snapshotSent: counter,
  snapshotSendFailures: counter,
  snapshotSendSeconds: histogram,
  snapshotsReceiving: gauge,
  snapshotReceived: counter,
  snapshotReceiveFailures: counter,
  snapshotReceiveSeconds: histogram,
};

/** Metrics of one peer that change with every message, so they are looked up only once. */
export interface Traffic {
  readonly sentBytes: Counter;
  readonly receivedBytes: Counter;
  readonly sentFailures: Counter;
  readonly receivedFailures: Counter;
}

export function trafficOf(metrics: PeerMetrics, remote: string): Traffic {
  return {
    sentBytes: metrics.sentBytes(remote),
    receivedBytes: metrics.receivedBytes(remote),
    sentFailures: metrics.sentFailures(remote),
    receivedFailures: metrics.receivedFailures(remote),
  };
}
