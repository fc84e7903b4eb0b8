import { rpc } from '@kontiki/proto';
import { check, checkOptions, FLAG, type Kind, NAME } from '../arguments.js';
import { type CallExecutor, REQUEST_OPTIONS, type RequestOptions } from '../calls/call-executor.js';
import { MEMBER_ID, type MemberId } from '../values/ids.js';
import { withJsonIds } from '../values/json-ids.js';
import { callRead, callWrite } from './invoke.js';

const { methods } = rpc.ClusterDefinition;

/** A member of the cluster. */
export interface Member {
  readonly id: MemberId;
  /** Empty until the member has started. */
  readonly name: string;
  readonly peerUrls: readonly string[];
  /** Advertised client URLs; empty until the member has started. */
  readonly clientUrls: readonly string[];
  /** A learner replicates the log but does not vote. */
  readonly isLearner: boolean;
}

const URLS: Kind = {
  description: "an array of URLs such as ['http://10.0.0.1:2380']",
  accepts: (value) => Array.isArray(value) && value.length > 0 && value.every(NAME.accepts),
};

/** Cluster membership. While authentication is enabled, changes need the role `root`. */
export class Cluster {
  readonly #calls: CallExecutor;
  readonly #sync: (options?: RequestOptions) => Promise<void>;

  /** @internal */
  constructor(calls: CallExecutor, replaceEndpoints: (urls: readonly string[]) => void) {
    this.#calls = calls;
    this.#sync = async (options) => {
      const members = await this.members(options);
      const urls = members.filter(({ isLearner }) => !isLearner).flatMap(({ clientUrls }) => clientUrls);
      if (urls.length > 0) replaceEndpoints(urls);
    };
  }

  /** The member list of the leader, learners included. */
  async members(options?: RequestOptions): Promise<readonly Member[]> {
    return (await callRead(this.#calls, methods.memberList, { linearizable: true }, options)).members.map(toMember);
  }

  /**
   * Adds a member, which must be started afterwards. A learner does not affect the quorum if it fails to start. A
   * leader of Kontiki promotes it once it keeps up, unless it is started as a read replica.
   */
  async add(
    peerUrls: readonly string[],
    options: { readonly isLearner?: boolean | undefined } & RequestOptions = {},
  ): Promise<Member> {
    check('peerUrls', peerUrls, URLS);
    checkOptions(options, { ...REQUEST_OPTIONS, isLearner: FLAG });
    const { isLearner = false, signal, timeout } = options;
    const request = { peerURLs: peerUrls, isLearner, ...(isLearner && { autoPromote: true }) };
    const { member } = await callWrite(this.#calls, methods.memberAdd, request, { signal, timeout });
    return toMember(member!);
  }

  /** The process of the member stops by itself. @throws EtcdError `NOT_FOUND` */
  async remove(id: MemberId, options?: RequestOptions): Promise<void> {
    check('id', id, MEMBER_ID);
    await callWrite(this.#calls, methods.memberRemove, { ID: id }, options);
  }

  /** Changes the peer URLs. */
  async update(id: MemberId, peerUrls: readonly string[], options?: RequestOptions): Promise<void> {
    check('id', id, MEMBER_ID);
    check('peerUrls', peerUrls, URLS);
    await callWrite(this.#calls, methods.memberUpdate, { ID: id, peerURLs: peerUrls }, options);
  }

  /** Makes a learner a voting member. It must have caught up with the leader. */
  async promote(id: MemberId, options?: RequestOptions): Promise<void> {
    check('id', id, MEMBER_ID);
    await callWrite(this.#calls, methods.memberPromote, { ID: id }, options);
  }

  /** Replaces the client's endpoints by the advertised client URLs of the members. */
  sync(options?: RequestOptions): Promise<void> {
    return this.#sync(options);
  }
}

function toMember({ ID, name, peerURLs, clientURLs, isLearner }: rpc.Member): Member {
  return withJsonIds({ id: ID as MemberId, name, peerUrls: peerURLs, clientUrls: clientURLs, isLearner });
}
