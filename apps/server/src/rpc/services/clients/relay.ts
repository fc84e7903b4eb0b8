import { hexId } from '@kontiki/cluster';
import { RpcError } from '@kontiki/daemon/grpc';
import { GrpcCallError } from '@kontiki/grpc/client';
import { errors, type kontiki } from '@kontiki/proto';
import { messageOf } from '@kontiki/std';
import type { Parts } from '../../../member-parts.js';
import type { StreamCall } from '../../service.js';

const { NotFound, Unavailable, Unimplemented } = errors.GrpcCode;

export type ListStream = StreamCall<kontiki.ListClientsRequest, kontiki.ListClientsResponse>;

/** The port for asking a client URL. Must protect the token as this member's own client URLs do, or throw. */
export type ListClientsAt = (
  url: string,
  request: kontiki.ListClientsRequest,
  token: string | undefined,
  signal: AbortSignal,
) => AsyncIterable<kontiki.ListClientsResponse>;

/** Passes on the list of another member, for the console, whose page can call only the member that serves it. */
export async function relayList(
  { membership }: Parts<'membership'>,
  listAt: ListClientsAt,
  { memberID, ...request }: kontiki.ListClientsRequest,
  stream: ListStream,
  signal: AbortSignal,
): Promise<void> {
  const member = membership.list().find(({ id }) => id === memberID);
  if (member === undefined) throw new RpcError(NotFound, `the cluster has no member ${hexId(memberID)}`);
  const token = stream.metadata('token') ?? stream.metadata('authorization');
  let failure: unknown;
  for (const url of member.clientUrls.filter((each) => /^https?:/.test(each))) {
    let hasBegun = false;
    try {
      for await (const page of listAt(url, { ...request, memberID: 0n }, token, signal)) {
        if (page.header?.memberId !== memberID) throw new Error(`another member answers at ${url}`);
        hasBegun = true;
        if (!stream.write(page)) await stream.drained();
      }
      return;
    } catch (error) {
      failure ??= error;
      if (hasBegun || signal.aborted) break;
    }
  }
  // With another code, the caller would take the error for its own, and for example log in again.
  const code = failure instanceof GrpcCallError && failure.grpcCode === Unimplemented ? Unimplemented : Unavailable;
  throw new RpcError(code, failure === undefined ? 'the member has no client URL for TCP' : messageOf(failure));
}
