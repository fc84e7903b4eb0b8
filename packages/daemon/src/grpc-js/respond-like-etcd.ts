import type { IncomingHttpHeaders, OutgoingHttpHeaders, ServerHttp2Stream } from 'node:http2';

const WITH_SUBTYPE = /^application\/grpc\+[\w.-]{1,32}$/;
/** The escapes of printable ASCII other than `%`. A space at either end keeps its escape, because HTTP/2 forbids it there. */
const NEEDLESS_ESCAPE = /(?<!^)%20(?!$)|%(?!2[05]|7F)[2-7][0-9A-F]/g;

/**
 * Makes the response that grpc-js sends on a stream look like that of gRPC for Go, where clients can depend on it. grpc-js
 * has no options for this. Must be called before grpc-js gets the stream.
 */
export function respondLikeEtcd(stream: ServerHttp2Stream, request: IncomingHttpHeaders): void {
  const requested = request['content-type']?.toLowerCase() ?? '';
  const contentType = WITH_SUBTYPE.test(requested) ? requested : 'application/grpc';
  const { respond, sendTrailers } = stream;
  stream.respond = (headers, options) => {
    const { 'content-type': _, ...others } = withPlainMessage(headers as OutgoingHttpHeaders);
    respond.call(stream, { 'content-type': contentType, ...others }, options);
    // Node frees a stream only when its request was read to the end.
    if (options?.endStream === true) stream.resume();
  };
  stream.sendTrailers = (trailers) => {
    sendTrailers.call(stream, withPlainMessage(trailers));
    stream.resume();
  };
  // Node puts all messages that it writes together into the same DATA frames. Without this method it writes them in turn.
  Object.assign(stream, { _writev: undefined });
}

function withPlainMessage(fields: OutgoingHttpHeaders): OutgoingHttpHeaders {
  const message = fields['grpc-message'];
  if (typeof message !== 'string' || message === '') return fields;
  return { ...fields, 'grpc-message': message.replace(NEEDLESS_ESCAPE, decodeURIComponent) };
}
