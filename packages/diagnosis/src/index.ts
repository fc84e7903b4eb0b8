/** The rules that find what is wrong with a cluster. No I/O. */
export { findReplacement, UNFINISHED_REPLACEMENT } from './certificate-state.js';
export {
  CLIENT_ORDERS,
  type ClientOrder,
  type ClientsPage,
  type ClientsReport,
  compareClients,
  type ListedClient,
  type ListedWatch,
  listClients,
} from './clients.js';
export { diagnose, needsAction } from './diagnose.js';
export type {
  CertificateFacts,
  EndpointFacts,
  Facts,
  Failure,
  Histogram,
  PeerFacts,
  Sample,
  SelfReport,
  ServerFacts,
  StoredMember,
} from './facts.js';
export type { Action, Diagnosis, Finding, Step } from './finding.js';
export { type Alarm, assessHealth, type Expiry, expiryStateOf, parseAlarm } from './health.js';
export { isStandingAdvice } from './rules/checklist.js';
