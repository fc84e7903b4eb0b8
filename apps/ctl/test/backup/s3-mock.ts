import { once } from 'node:events';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';

export interface Quirks {
  /** The status and code for a write with `If-None-Match`. Default: the condition is enforced. */
  readonly conditions?: 'ignored' | readonly [number, string];
  /** Whether `conditions` is about multipart uploads only. */
  readonly isMultipartOnly?: boolean;
  /** The bucket must be in the host name. */
  readonly isVirtualHosted?: boolean;
  readonly tls?: { readonly cert: string; readonly key: string };
}

/** The bucket `backups` on loopback, over HTTP, with the quirks of a service. It checks no signature. */
export class S3Mock implements Disposable {
  readonly objects = new Map<string, Buffer>();
  /** The method and path of each request. */
  readonly requests: string[] = [];
  /** The only access key that is accepted. */
  keyId = 'first';
  /** Called after each write. */
  onWrite: (key: string) => void = () => undefined;
  readonly #quirks: Quirks;
  readonly #server: Server;
  #parts: Buffer[] = [];

  private constructor(quirks: Quirks) {
    this.#quirks = quirks;
    const serve = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
      const [status, body] = this.#answer(request, await buffer(request));
      response.statusCode = status;
      response.end(status < 300 ? body : `<Error><Code>${body}</Code><Message>no</Message></Error>`);
    };
    this.#server = quirks.tls ? createTlsServer(quirks.tls, serve) : createServer(serve);
  }

  static async start(quirks: Quirks = {}): Promise<S3Mock> {
    const mock = new S3Mock(quirks);
    await once(mock.#server.listen(0, '127.0.0.1'), 'listening');
    return mock;
  }

  get port(): number {
    return (this.#server.address() as AddressInfo).port;
  }

  [Symbol.dispose](): void {
    this.#server.close().closeAllConnections();
  }

  #answer({ method, url, headers }: IncomingMessage, body: Buffer): readonly [number, string | Buffer] {
    const { pathname, searchParams: query, hostname } = new URL(url!, `http://${headers.host}`);
    const { conditions, isMultipartOnly, isVirtualHosted } = this.#quirks;
    this.requests.push(`${method} ${pathname}`);
    if (!headers.authorization?.includes(`=${this.keyId}/`)) return [403, 'InvalidAccessKeyId'];
    if (isVirtualHosted && !hostname.startsWith('backups.')) return [400, 'PathStyleRequestNotAllowed'];
    const [, bucket, key = ''] = (isVirtualHosted ? `/backups${pathname}` : pathname).split('/');
    if (bucket !== 'backups') return [404, 'NoSuchBucket'];
    if (query.has('list-type')) {
      const keys = [...this.objects.keys()].filter((each) => each.startsWith(query.get('prefix') ?? '')).sort();
      const contents = keys.map(
        (each) => `<Contents><Key>${each}</Key><Size>${this.objects.get(each)!.length}</Size></Contents>`,
      );
      return [200, `<ListBucketResult>${contents.join('')}</ListBucketResult>`];
    }
    if (method === 'GET') return this.objects.has(key) ? [200, this.objects.get(key)!] : [404, 'NoSuchKey'];
    if (method === 'DELETE') return [204, ''];
    if (query.has('uploads')) {
      this.#parts = [];
      return [200, '<InitiateMultipartUploadResult><UploadId>1</UploadId></InitiateMultipartUploadResult>'];
    }
    if (query.has('partNumber')) {
      this.#parts.push(body);
      return [200, ''];
    }
    const quirk = isMultipartOnly && method === 'PUT' ? undefined : conditions;
    if (headers['if-none-match'] && typeof quirk === 'object') return quirk;
    if (headers['if-none-match'] && quirk === undefined && this.objects.has(key)) return [412, 'PreconditionFailed'];
    this.objects.set(key, method === 'PUT' ? body : Buffer.concat(this.#parts));
    this.onWrite(key);
    return [200, method === 'PUT' ? '' : '<CompleteMultipartUploadResult></CompleteMultipartUploadResult>'];
  }
}
