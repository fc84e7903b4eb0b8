import { X509Certificate } from 'node:crypto';
import { readCertificates, readPair } from '@kontiki/daemon/tls';
import { findReplacement } from '@kontiki/diagnosis';
import { type Chain, pathOf, timeText } from '../../certificates/chain.js';
import { error, expirySeverity, type Finding, type Remedies } from '../../certificates/diagnose.js';
import { type Probe, type ProbeOptions, probe } from '../../certificates/probe.js';
import type { Flags } from '../../command-line/flag.js';
import { hostOf } from '../../formats/member-address.js';
import { type MemberMetrics, readMemberMetrics } from '../../session/member-metrics.js';
import { clientUsageWarnings } from './check-files.js';
import type { Report } from './report.js';

const MAX_CLOCK_SKEW_MS = 300_000;

/** The client as which members are asked. */
export interface Caller {
  readonly identity: ProbeOptions['identity'];
  readonly trusted: Chain | undefined;
  readonly flags: Flags;
}

export interface Asked {
  readonly answer: Probe;
  readonly metrics?: MemberMetrics | undefined;
}

/** Files that cannot be used count as absent: the check of the files has reported them. */
export async function readCaller(
  flags: Flags,
  files: { readonly certFile: string; readonly keyFile: string; readonly caFile: string },
): Promise<Caller> {
  const pair = await readPair(files, true).catch(() => undefined);
  const trusted = await readCertificates(files.caFile).catch(() => undefined);
  return { flags, trusted, identity: pair && { cert: pair.cert, key: pair.key } };
}

/** Checks what a member presents to clients, whether it admits the caller, and what it tells about its CAs. */
export async function checkClientUrl(report: Report, url: string, caller: Caller, remedies: Remedies): Promise<Asked> {
  const answer = await probe(url, { identity: caller.identity, timeoutMs: caller.flags.number('command-timeout') });
  const asked = await checkAnswer(report, url, answer, caller, remedies);
  const sign = asked.metrics && findReplacement(asked.metrics);
  if (sign !== undefined) report.addReplacement(url, { ...sign, cause: `it ${sign.cause}` });
  return asked;
}

/** {@link checkClientUrl} for a member that was probed already. */
export async function checkAnswer(
  report: Report,
  url: string,
  answer: Probe,
  caller: Caller,
  remedies: Remedies,
): Promise<Asked> {
  const { identity, trusted, flags } = caller;
  const timeoutMs = flags.number('command-timeout');
  if (answer.kind === 'unreachable') {
    report.add(url, error(`it cannot be checked: ${answer.reason}`, 'start the member, or correct its address'));
    return { answer };
  }
  if (answer.chain.length > 0) {
    report.examine(url, answer.chain, { trusted, hosts: [hostOf(url)], usages: ['server'], remedies });
    if (identity !== undefined) report.add(url, ...clientUsageWarnings(answer.chain, remedies));
  }
  if (answer.kind === 'silent') report.add(url, error('it does not answer after the handshake', 'look at its log'));
  if (answer.kind === 'rejected') report.add(url, rejectionOf(identity, answer.chain));
  if (answer.kind !== 'accepted') return { answer };
  if (answer.clockMs !== undefined && Math.abs(answer.clockMs - Date.now()) > MAX_CLOCK_SKEW_MS) {
    const cause = `its clock says ${timeText(answer.clockMs)}, and that of this machine ${timeText(Date.now())}`;
    report.add(url, { severity: 'warning', cause, remedy: 'synchronize the clocks' });
  }
  const tls = () => ({ ...identity, ca: [], rejectUnauthorized: false });
  // A proxy, or a port for gRPC only, has no metrics.
  const metrics = await readMemberMetrics(url, tls, timeoutMs).catch(() => undefined);
  if (metrics !== undefined) report.add(url, ...findingsOf(metrics));
  for (const { side, kind, name, fromMs, untilMs } of metrics?.expiries ?? []) {
    if (side === 'client' && kind === 'certificate') continue;
    const title = JSON.stringify(name);
    if (kind !== 'certificate') report.listAuthority(url, title, untilMs);
    const severity = expirySeverity({ isAuthority: kind !== 'certificate', fromMs, untilMs }, report);
    if (severity === undefined) continue;
    const what = kind === 'certificate' ? `its certificate for peers ${title}` : `the CA ${title}`;
    const cause = `${what} ${untilMs < report.nowMs ? 'expired' : 'expires'} at ${timeText(untilMs)}`;
    report.add(url, { severity, cause, remedy: kind === 'certificate' ? remedies.renew('') : remedies.renewAuthority });
  }
  for (const { name, untilMs } of metrics?.clientExpiries ?? []) {
    if (untilMs >= report.nowMs + report.withinMs) continue;
    const who = name === '' ? 'a connected client' : `the connected client ${JSON.stringify(name)}`;
    const cause = `the certificate of ${who} ${untilMs < report.nowMs ? 'expired' : 'expires'} at ${timeText(untilMs)}`;
    const remedy =
      'renew it with `kontikictl cert renew`, unless that was done; copy it to the client, and restart the client';
    report.add(url, error(cause, remedy));
  }
  return { answer, metrics };
}

/** Checks what a member presents to its peers. A firewall may be in the way, and the peers may have a CA of their own. */
export async function checkPeerUrl(report: Report, url: string, caller: Caller, remedies: Remedies): Promise<Chain> {
  const answer = await probe(url, { identity: caller.identity, timeoutMs: caller.flags.number('dial-timeout') });
  if (answer.kind === 'unreachable' || answer.chain.length === 0) {
    const cause = `it was not checked: ${answer.kind === 'unreachable' ? answer.reason : 'it shows no certificate to a client'}`;
    report.add(url, {
      severity: 'warning',
      cause,
      remedy: 'run `kontikictl cert check` with its files on that machine',
    });
    return [];
  }
  const { chain } = answer;
  const trusted = pathOf(chain, caller.trusted ?? []).isTrusted ? caller.trusted : undefined;
  report.examine(url, chain, { trusted, hosts: [hostOf(url)], usages: ['server'], remedies });
  report.add(url, ...clientUsageWarnings(chain, remedies));
  if (trusted === undefined) {
    const cause = 'its chain was not checked: it does not lead to the CA file of this client';
    report.add(url, {
      severity: 'warning',
      cause,
      remedy: 'run `kontikictl cert check` with its files on that machine',
    });
  }
  return chain;
}

function findingsOf({ expiries, hasInvalidFiles }: MemberMetrics): readonly Finding[] {
  const findings: Finding[] = [];
  if (hasInvalidFiles) {
    const cause = 'its certificate files on disk are invalid: it runs with the previous ones, and cannot start again';
    findings.push(error(cause, 'give it its own files again; its log names the invalid one'));
  }
  if (expiries.length === 0) {
    const cause = 'it does not tell whether it could start with its files on disk, as no etcd does';
    findings.push({ severity: 'warning', cause, remedy: 'run `kontikictl cert check` with its files on that machine' });
  }
  return findings;
}

/** A server does not say why it rejects a certificate. */
function rejectionOf(identity: Caller['identity'], [server]: Chain): Finding {
  if (identity === undefined)
    return error('it demands a certificate of the client', 'pass a valid one with --cert and --key');
  const { issuer } = new X509Certificate(identity.cert);
  if (server !== undefined && server.issuer !== issuer) {
    const [ofClient, own] = [issuer, server.issuer].map((name) => JSON.stringify(name.replaceAll('\n', ', ')));
    const remedy =
      "use a certificate of a CA that it trusts, or add the client's CA to its CA file and restart an etcd";
    return error(`it rejects the client's certificate, which is of the CA ${ofClient}; its own is of ${own}`, remedy);
  }
  const remedy =
    "mend the other problems; else read the member's log, and look at its CA file, clock and allowed names";
  return error("it rejects the client's certificate", remedy);
}
