/**
 * - `MALFORMED_FRAME`: a peer sent an invalid frame. The rest of the stream cannot be read.
 * - `FRAME_TOO_LARGE`: a frame exceeds the limit.
 * - `SNAPSHOT_LENGTH`: the snapshot to be sent does not have the announced size.
 * - `PEER_SILENT`: a peer sent or accepted no byte before the timeout.
 * - `PEER_REFUSED`: a peer responded with an error.
 * - `PEER_CLOSED`: this member ended the request, because the peer was removed or the transport stopped.
 */
export type PeerErrorCode =
  'MALFORMED_FRAME' | 'FRAME_TOO_LARGE' | 'SNAPSHOT_LENGTH' | 'PEER_SILENT' | 'PEER_REFUSED' | 'PEER_CLOSED';

/** Failed communication with another member. */
export class PeerError extends Error {
  override readonly name = 'PeerError';
  readonly code: PeerErrorCode;

  constructor(code: PeerErrorCode, message: string, options?: ErrorOptions) {
    super(message, options);
    this.code = code;
  }
}
