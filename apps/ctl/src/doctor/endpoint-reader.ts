import {
  type EndpointFacts,
  type PeerFacts,
  parseAlarm,
  type SelfReport,
  type ServerFacts,
  type StoredMember,
} from '@kontiki/diagnosis';
import { type DeepPartial, kontiki, type MethodDefinition, rpc } from '@kontiki/proto';
import { Exit } from '../process/exit.js';
import { Log } from '../process/log.js';
import { failedWith, isServerError } from '../session/error-kinds.js';
import { type Deadline, get } from '../session/http.js';
import { METRICS_WITH_NAMES } from '../session/metrics.js';
import { Session } from '../session/session.js';
import type { Settings } from '../session/settings.js';
import { commandLineFacts, metricsFacts, versionFacts } from './http-facts.js';
import { readQuotas } from './quota-facts.js';
import { parseMembership } from './read-peer.js';
import { checkScheme, readCertificate } from './read-tls.js';
import { parseSelfReport, selfReportFacts } from './self-report.js';

const { status: STATUS, hashKV: HASH } = rpc.MaintenanceDefinition.methods;
const { memberList: MEMBER_LIST } = rpc.ClusterDefinition.methods;
/** Failures become facts instead. */
const SILENT = new Log({ write: () => {} });

interface ReadOptions {
  readonly deadline: Deadline;
  /** The revision at which to hash the data, if any. */
  readonly hashRevision: number | undefined;
  /** Called as soon as the member list is known, so that the other members are asked meanwhile. */
  onMembers(members: readonly StoredMember[], clusterId: string | undefined): void;
}

interface Constants extends Pick<EndpointFacts, 'certificate'> {
  readonly version: Partial<ServerFacts>;
  readonly variables: Partial<ServerFacts>;
}

/** Reads all that one client URL tells. It keeps its connection and its login between samples. */
export class EndpointReader implements AsyncDisposable {
  readonly #url: string;
  readonly #isGiven: boolean;
  readonly #settings: Settings;
  #constants: Constants | undefined;
  #sizes: SelfReport['sizes'];
  #token: string | undefined;
  #isPasswordRefused = false;
  #anonymous: Promise<Session> | undefined;
  #loggedIn: Promise<Session> | undefined;

  constructor(url: string, isGiven: boolean, settings: Settings) {
    this.#url = url;
    this.#isGiven = isGiven;
    this.#settings = { ...settings, endpoints: [url] };
  }

  /** @returns `peer` if the user has named a peer URL */
  async read(options: ReadOptions): Promise<{ readonly endpoint?: EndpointFacts; readonly peer?: PeerFacts }> {
    const { deadline, onMembers } = options;
    const [url, isGiven, tls] = [this.#url, this.#isGiven, this.#settings.tls?.()];
    const pointless = new AbortController();
    const calling = this.#callAll(options, pointless.signal);
    // TLS handshakes are expensive for a member that is short of CPU time, so what does not change is read once.
    const [metrics, { version, variables, certificate }] = await Promise.all([
      get(url, METRICS_WITH_NAMES, tls, deadline),
      this.#constants ?? this.#readConstants(deadline),
    ]);
    const httpFailure = metrics.failure && (await checkScheme(url, metrics.failure, deadline));
    if (httpFailure !== undefined) this.#constants = undefined;
    const measured = metricsFacts(url, metrics.body ?? '');
    const mayBePeer = isGiven && measured === undefined && metrics.headers !== undefined;
    const membership = mayBePeer ? parseMembership(await get(url, '/members', tls, deadline)) : undefined;
    // The client would retry until the deadline. After other failures, this may be a port for gRPC only.
    if (membership || /refused|dns|expects/.test(httpFailure?.kind ?? '')) pointless.abort();
    if (membership?.members) onMembers(membership.members, membership.clusterId);
    // Not after the calls, which take until the deadline if the member serves no clients.
    const reporting = measured && version.kontikiVersion ? this.#readReport(measured.id, deadline) : undefined;
    const [{ status, isRefused, ...called }, report] = await Promise.all([calling, reporting]);
    const needsToken = report && !report.settings && status?.hasLeader;
    const loginError = called.loginError ?? (needsToken ? await this.#fetchToken(deadline) : undefined);
    if (membership) return { peer: { url, isGiven, certificate, ...membership } };
    const known = status ?? measured;
    if (known === undefined) {
      const failure = httpFailure ?? { kind: 'other', message: called.callError ?? 'no status' };
      // A port for gRPC only has no other source than the refused call.
      const refusal = isRefused && called.callError && ({ kind: 'other', message: called.callError } as const);
      return { endpoint: { url, isGiven, certificate, failure: refusal || failure } };
    }
    // Behind a load balancer, the metrics may be those of another member.
    const ofHttp = measured?.id === known.id && { ...measured, ...variables, ...selfReportFacts(report) };
    const members = called.members ?? (ofHttp ? report?.members : undefined);
    return {
      endpoint: {
        url,
        isGiven,
        certificate,
        server: { ...version, ...ofHttp, ...called, members, loginError, ...known },
      },
    };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.allSettled(
      [this.#anonymous, this.#loggedIn].map(async (each) => (await each)?.[Symbol.asyncDispose]()),
    );
  }

  /** The sizes are measured once, in a request of their own: a large database may need longer than the deadline. */
  async #readReport(id: string, deadline: Deadline): Promise<SelfReport | undefined> {
    const read = async (path: string, authorization = this.#token): Promise<SelfReport | undefined> =>
      parseSelfReport(await get(this.#url, path, this.#settings.tls?.(), deadline, authorization), id);
    const report = await read('/self-report');
    const { credentials } = this.#settings;
    if (report?.acceptsPassword && credentials !== undefined && !this.#isPasswordRefused) {
      const authorization =
        'token' in credentials
          ? credentials.token
          : `Basic ${Buffer.from(`${credentials.username}:${credentials.password}`).toString('base64')}`;
      const full = await read('/self-report', authorization);
      this.#isPasswordRefused = full?.acceptsPassword === true;
      return full ?? report;
    }
    if (report?.settings !== undefined) this.#sizes ??= (await read('/self-report?sizes=true'))?.sizes;
    return report && { ...report, sizes: this.#sizes };
  }

  /** Logs in for the self-report of the next sample. @returns the error, if the login is refused */
  async #fetchToken(deadline: Deadline): Promise<string | undefined> {
    const { credentials } = this.#settings;
    if (credentials === undefined || this.#token !== undefined) return undefined;
    if ('token' in credentials) {
      this.#token = credentials.token;
      return undefined;
    }
    const request = { name: credentials.username, password: credentials.password };
    try {
      const session = await this.#anonymous;
      const options = { timeoutMs: deadline.leftMs() };
      this.#token = (await session?.call(rpc.AuthDefinition.methods.authenticate, request, options))?.token;
      return undefined;
    } catch (error) {
      // After other errors, the settings are listed as not checked.
      return failedWith(error, 'wrong-credentials', 'RequestTooManyRequests') ? (error as Error).message : undefined;
    }
  }

  async #readConstants(deadline: Deadline): Promise<Constants> {
    const [url, tls, sentMs] = [this.#url, this.#settings.tls?.(), Date.now()];
    const [version, variables, certificate] = await Promise.all([
      get(url, '/version', tls, deadline).then((result) => versionFacts(result, sentMs)),
      get(url, '/debug/vars', tls, deadline).then(commandLineFacts),
      readCertificate(url, 'client', tls, deadline),
    ]);
    const constants = { version, variables, certificate };
    const hasCertificate = certificate !== undefined || !url.startsWith('https://');
    if (version.kontikiVersion !== undefined && hasCertificate) this.#constants = constants;
    return constants;
  }

  async #callAll(
    { deadline, hashRevision: revision, onMembers }: ReadOptions,
    signal: AbortSignal,
  ): Promise<Partial<ServerFacts> & { readonly status: ServerFacts | undefined; readonly isRefused: boolean }> {
    const errors: Error[] = [];
    const note = (error: Error): undefined => void errors.push(error);
    const [status, members] = await Promise.all([
      this.#call(STATUS, {}, deadline, signal).then((response) => statusFacts(this.#url, response), note),
      this.#call(MEMBER_LIST, { linearizable: false }, deadline, signal).then(({ header, members: list }) => {
        // A gRPC proxy lists itself, without an id.
        if (list.length === 0 || list.some(({ ID }) => ID === 0n)) return undefined;
        onMembers(list.map(storedMemberOf), header?.clusterId.toString(16));
        return list.map(storedMemberOf);
      }, note),
    ]);
    const callError = errors[0]?.message;
    const [isStalled, hash, prefixQuotas] = await Promise.all([
      status?.hasLeader && members
        ? this.#call(MEMBER_LIST, { linearizable: true }, deadline, signal).then(
            () => false,
            (error: Error) => failedWith(error, 'timed-out') || undefined,
          )
        : undefined,
      status && revision
        ? this.#call(HASH, { revision }, deadline, signal).then(
            ({ hash: value, compactRevision }) => ({ revision, compactRevision, value }),
            note,
          )
        : undefined,
      status && readQuotas((request) => this.#call(kontiki.QuotasDefinition.methods.list, request, deadline, signal)),
    ]);
    // With FollowerCommit, a leader's commit index covers what its followers have applied only after such a read.
    const confirmed =
      status?.isLeader && isStalled === false
        ? await this.#call(STATUS, {}, deadline, signal).then(
            ({ raftIndex }) => ({ ...status, commitIndex: raftIndex }),
            note,
          )
        : undefined;
    // A member throttles logins after many wrong passwords. Only the login fails with an `Exit`.
    const isThrottled = (error: Error): boolean => error instanceof Exit && failedWith(error, 'RequestTooManyRequests');
    const loginError = errors.find((error) => failedWith(error, 'wrong-credentials') || isThrottled(error))?.message;
    return {
      status: confirmed ?? status,
      members,
      isStalled,
      hash,
      prefixQuotas,
      callError,
      loginError,
      isRefused: isServerError(errors[0]),
    };
  }

  /** Logs in only when the server demands it, because a login needs a quorum. */
  async #call<Request, Response>(
    method: MethodDefinition<Request, Response>,
    request: DeepPartial<Request>,
    deadline: Deadline,
    signal: AbortSignal,
  ): Promise<Response> {
    const call = (session: Session) => session.call(method, request, { timeoutMs: deadline.leftMs(), signal });
    this.#anonymous ??= Session.open({ ...this.#settings, credentials: undefined }, SILENT);
    try {
      if (this.#loggedIn === undefined) return await call(await this.#anonymous);
    } catch (error) {
      if (this.#settings.credentials === undefined || !failedWith(error, 'needs-login')) throw error;
    }
    this.#loggedIn ??= Session.open({ ...this.#settings, dialTimeoutMs: deadline.leftMs() }, SILENT).catch(
      (error: Error) => {
        // A wrong password is not tried again.
        if (!failedWith(error, 'wrong-credentials')) this.#loggedIn = undefined;
        throw error;
      },
    );
    return call(await this.#loggedIn);
  }
}

function storedMemberOf({ ID, name, peerURLs, clientURLs, isLearner }: rpc.Member): StoredMember {
  return { id: ID.toString(16), name, peerUrls: peerURLs, clientUrls: clientURLs, isLearner };
}

function statusFacts(url: string, status: rpc.StatusResponse): ServerFacts | undefined {
  const { header, leader, errors, version, isLearner, dbSizeQuota } = status;
  if (header === undefined) return undefined;
  return {
    ...{ url, version, isLearner },
    id: header.memberId.toString(16),
    clusterId: header.clusterId.toString(16),
    hasLeader: leader !== 0n,
    isLeader: leader === header.memberId,
    alarms: errors.flatMap(parseAlarm),
    trouble: errors.flatMap((text) => /^trouble:(\w+)/.exec(text)?.[1] ?? []),
    commitIndex: status.raftIndex,
    appliedIndex: status.raftAppliedIndex,
    revision: header.revision,
    sizeBytes: status.dbSize,
    usedBytes: status.dbSizeInUse,
    ...(dbSizeQuota > 0 && { quotaBytes: dbSizeQuota }),
  };
}
