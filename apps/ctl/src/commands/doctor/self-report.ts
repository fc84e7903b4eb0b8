import type { SelfReport, ServerFacts } from '@kontiki/diagnosis';
import { type HttpResult, parseJson } from '../../session/http.js';

/** A member that is restarted without its bootstrap flags reports this value, which says nothing about its address. */
const DEFAULT_PEER_URL = 'http://localhost:2380';

/** @returns `undefined` unless it is the report of this member: a load balancer may have chosen another one */
export function parseSelfReport({ body }: HttpResult, id: string): SelfReport | undefined {
  const report = parseJson(body) as SelfReport | null | undefined;
  return report?.id === id && Array.isArray(report.refusedPeers) ? report : undefined;
}

/** The reported settings replace those of the command line, which lacks variables and the configuration file. */
export function selfReportFacts(report: SelfReport | undefined): Partial<ServerFacts> {
  if (report === undefined) return { report };
  // The metric also counts the row in which a restore has stored its bumped revision.
  const { keys } = report;
  if (report.settings === undefined) return { report, keys };
  const peerUrls = report.settings.advertisedPeerUrls.toSorted().join();
  return {
    report,
    keys,
    forcesNewCluster: report.settings.forceNewCluster,
    configuredPeerUrls: peerUrls === DEFAULT_PEER_URL ? undefined : peerUrls,
  };
}
