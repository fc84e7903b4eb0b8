import { hash } from 'node:crypto';
import type { Readable } from 'node:stream';
import {
  AbortMultipartUploadCommand,
  type CompletedPart,
  CompleteMultipartUploadCommand,
  CreateMultipartUploadCommand,
  DeleteObjectCommand,
  GetObjectCommand,
  ListObjectsV2Command,
  PutObjectCommand,
  type S3ServiceException,
  UploadPartCommand,
} from '@aws-sdk/client-s3';
import type { Logger } from '@kontiki/std';
import { BackupError, isBackupError, missing } from '../errors.js';
import { Checksum } from '../hashes.js';
import { type S3Sender, SILENCE_MS } from './s3-client.js';
import { type Chunks, type ListOptions, listAll, type Storage, type StoredFile } from './storage.js';

/** Two parts are in memory. With the 10,000 parts that S3 takes, a file can have 80 GB. */
const PART_BYTES = 8 << 20;
/** How often a download is continued without that a byte arrives. */
const MAX_FRUITLESS_READS = 5;
/** Files up to this size are read back where writes are not conditional. Larger ones of a backup have unique names. */
const MAX_SMALL_BYTES = 64 << 10;
const IF_ABSENT = { IfNoneMatch: '*' } as const;

/** Sends the request that makes an object appear. */
type Write = (condition: Partial<typeof IF_ABSENT>) => Promise<unknown>;

/** What the service does with `If-None-Match`. */
type ConditionSupport = 'unknown' | 'enforced' | 'ignored' | 'rejected';

export interface S3Options {
  readonly bucket: string;
  /** Of all keys: empty, or with a slash at its end. */
  readonly prefix: string;
  readonly partBytes?: number;
  /** Is told once if the service has no conditional writes. */
  readonly logger?: Pick<Logger, 'warn'>;
}

/** Objects in a bucket of S3, or of a service with its API. The client repeats the requests that the service says can be repeated. */
export class S3Storage implements Storage {
  readonly #client: S3Sender;
  readonly #options: S3Options & { readonly partBytes: number };
  /** Some services know the condition only for uploads in one request. */
  readonly #support: Record<'single' | 'multipart', ConditionSupport> = { single: 'unknown', multipart: 'unknown' };
  readonly location: string;

  constructor(client: S3Sender, options: S3Options) {
    this.#client = client;
    this.#options = { partBytes: PART_BYTES, ...options };
    this.location = `s3://${options.bucket}/${options.prefix}`.slice(0, -1);
  }

  async *list({ prefix = '', after }: ListOptions = {}): AsyncGenerator<readonly StoredFile[], void, undefined> {
    const { bucket, prefix: folder } = this.#options;
    const request = { Bucket: bucket, Prefix: folder + prefix, Delimiter: '/', StartAfter: after && folder + after };
    let token: string | undefined;
    do {
      const command = new ListObjectsV2Command({ ...request, ContinuationToken: token });
      const { Contents = [], IsTruncated, NextContinuationToken } = await this.#client.send(command).catch(this.#fail);
      const files = Contents.map(({ Key = '', Size = 0 }) => ({ name: Key.slice(folder.length), bytes: Size }));
      // Consoles create an object without a name for a folder.
      yield files.filter(({ name }) => name > (after ?? ''));
      token = IsTruncated ? NextContinuationToken : undefined;
      if (IsTruncated && !token) throw new BackupError('STORAGE', `${this.location}: the listing cannot be continued`);
    } while (token !== undefined);
  }

  async *read(name: string, start = 0): AsyncGenerator<Uint8Array, void, undefined> {
    let version: string | undefined;
    for (let at = start, fruitless = 0; ;) {
      const request = { ...this.#object(name), Range: at === 0 ? undefined : `bytes=${at}-`, IfMatch: version };
      const response = await this.#client.send(new GetObjectCommand(request)).catch((error: Error) => {
        throw error.name === 'NoSuchKey' ? missing(name) : this.#explain(error);
      });
      version = response.ETag;
      const body = response.Body as Readable;
      const end = at + (response.ContentLength ?? 0);
      try {
        for await (const chunk of untilSilent(body)) {
          at += chunk.length;
          fruitless = 0;
          yield chunk;
        }
        if (at < end) throw new Error('the response has ended early');
        return;
      } catch (error) {
        if (at === end && end > start) return;
        if (++fruitless === MAX_FRUITLESS_READS) this.#fail(error);
      } finally {
        body.destroy();
      }
    }
  }

  async create(name: string, chunks: Chunks): Promise<void> {
    const object = this.#object(name);
    const checksum = new Checksum();
    const parts: CompletedPart[] = [];
    let uploadId: string | undefined;
    /** The upload of the previous part, during which the next one is filled. */
    let sending: Promise<void> = Promise.resolve();
    try {
      for await (const { bytes, isLast } of partsOf(chunks, this.#options.partBytes)) {
        checksum.add(bytes);
        const body = { ...object, Body: bytes, ContentMD5: hash('md5', bytes, 'base64') };
        if (isLast && uploadId === undefined) {
          const put: Write = (condition) => this.#client.send(new PutObjectCommand({ ...body, ...condition }));
          await this.#commit(name, 'single', put, checksum);
          if (bytes.length <= MAX_SMALL_BYTES) await this.#confirm(name, put, checksum);
          return;
        }
        uploadId ??= (await this.#client.send(new CreateMultipartUploadCommand(object)).catch(this.#fail)).UploadId;
        await sending;
        const PartNumber = parts.length + 1;
        sending = this.#client
          .send(new UploadPartCommand({ ...body, UploadId: uploadId, PartNumber }))
          .then(({ ETag }) => void parts.push({ ETag, PartNumber }), this.#fail);
        // It is awaited later.
        sending.catch(() => undefined);
      }
      await sending;
      const complete = { ...object, UploadId: uploadId, MultipartUpload: { Parts: parts } };
      const write: Write = (condition) =>
        this.#client.send(new CompleteMultipartUploadCommand({ ...complete, ...condition }));
      await this.#commit(name, 'multipart', write, checksum);
    } catch (error) {
      if (uploadId === undefined) throw error;
      // The first error is the one to report. Parts that stay are left to the lifecycle rule of the bucket.
      await sending.catch(() => undefined);
      await this.#client
        .send(new AbortMultipartUploadCommand({ ...object, UploadId: uploadId }))
        .catch(() => undefined);
      throw error;
    }
  }

  async remove(name: string): Promise<void> {
    await this.#client.send(new DeleteObjectCommand(this.#object(name))).catch((error: Error) => {
      if (error.name !== 'NoSuchKey') this.#fail(error);
    });
  }

  /** Makes an object appear, unless it exists. If a response was lost, the repetition finds our own object. */
  async #commit(name: string, kind: 'single' | 'multipart', write: Write, checksum: Checksum): Promise<void> {
    if (this.#support[kind] !== 'enforced') {
      const listed = await listAll(this, { prefix: name });
      if (listed.some((file) => file.name === name)) throw this.#exists(name);
    }
    try {
      if (this.#support[kind] === 'rejected') return void (await write({}));
      await write(IF_ABSENT).catch(async (error: S3ServiceException) => {
        if (!mayRejectCondition(error)) throw error;
        await write({});
        this.#lacksConditions(kind, 'rejected');
      });
    } catch (error) {
      const { name: code, $metadata: { httpStatusCode, attempts = 1 } = {} } = error as S3ServiceException;
      const isTaken = httpStatusCode === 412;
      const mayBeOurs = attempts > 1 && (isTaken || code === 'NoSuchUpload');
      if (mayBeOurs && (await this.#sha256Of(name)) === checksum.hex()) return;
      throw isTaken ? this.#exists(name) : this.#explain(error);
    }
  }

  /**
   * Reads a new object back, unless the service enforces the condition. To find that out, the first object is written
   * again with the same bytes, which needs no other permission and leaves nothing behind.
   * @throws BackupError `EXISTS` if another writer has replaced it
   */
  async #confirm(name: string, write: Write, checksum: Checksum): Promise<void> {
    if (this.#support.single === 'unknown') {
      await write(IF_ABSENT).then(
        () => this.#lacksConditions('single', 'ignored'),
        ({ $metadata }: Partial<S3ServiceException>) => {
          // A locked bucket forbids the replacement. After other failures the next file tries again.
          if ([403, 412].includes($metadata?.httpStatusCode ?? 0)) this.#support.single = 'enforced';
        },
      );
    }
    if (this.#support.single === 'enforced' || this.#support.single === 'unknown') return;
    const stored = await this.#sha256Of(name).catch((error: unknown) => {
      // `snapshot save` needs no permission to read.
      if (!isBackupError(error, 'REFUSED')) throw error;
    });
    if (stored !== undefined && stored !== checksum.hex()) throw this.#exists(name);
  }

  #lacksConditions(kind: 'single' | 'multipart', support: 'ignored' | 'rejected'): void {
    const isNews = Object.values(this.#support).every((known) => known === 'unknown' || known === 'enforced');
    this.#support[kind] = support;
    if (!isNews) return;
    this.#options.logger?.warn('the object store has no conditional writes', {
      location: this.location,
      reason: `If-None-Match is ${support}${kind === 'multipart' ? ' for multipart uploads' : ''}`,
      hint: 'two processes that write at the same moment can replace a file of the other unnoticed: run only one',
    });
  }

  /** @returns undefined if there is no such object */
  async #sha256Of(name: string): Promise<string | undefined> {
    const stored = new Checksum();
    try {
      for await (const chunk of this.read(name)) stored.add(chunk);
    } catch (error) {
      if (isBackupError(error, 'MISSING')) return undefined;
      throw error;
    }
    return stored.hex();
  }

  #exists(name: string): BackupError {
    return new BackupError('EXISTS', `${this.location}/${name} exists`);
  }

  #object(name: string): { readonly Bucket: string; readonly Key: string } {
    return { Bucket: this.#options.bucket, Key: this.#options.prefix + name };
  }

  #explain(cause: unknown): BackupError {
    if (cause instanceof BackupError) return cause;
    const { name, message, code, $metadata } = cause as S3ServiceException & { readonly code?: string };
    const status = $metadata?.httpStatusCode;
    const remedy = remedyOf(status === undefined ? (code ?? name) : name, status);
    const reason = status === undefined ? message || code : `${status} ${name}: ${message}`;
    if (remedy === undefined) return new BackupError('STORAGE', `${this.location}: ${reason}`, { cause });
    return new BackupError('REFUSED', `${this.location}: ${reason}: ${remedy}`, { cause });
  }

  readonly #fail = (error: unknown): never => {
    throw this.#explain(error);
  };
}

/** Other errors with the status 400, such as an expired token, must not switch the condition off. */
function mayRejectCondition({ name, $metadata }: S3ServiceException): boolean {
  const isAboutRequest = /NotImplemented|NotSupported|Unsupported|Invalid(Argument|Header|Request)|BadRequest/;
  return $metadata?.httpStatusCode === 501 || ($metadata?.httpStatusCode === 400 && isAboutRequest.test(name));
}

/** @returns undefined if the request may succeed later */
function remedyOf(error: string, status: number | undefined): string | undefined {
  if (error === 'CredentialsProviderError') {
    return 'set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, AWS_PROFILE or AWS_WEB_IDENTITY_TOKEN_FILE, or give --s3-metadata-service';
  }
  if (/SELF_SIGNED_CERT|^UNABLE_TO_(GET_ISSUER_CERT|VERIFY_LEAF)/.test(error)) {
    return 'name a file with the certificate of its CA in AWS_CA_BUNDLE';
  }
  if (/PathStyle|VirtualHost|SecondLevelDomain/.test(error)) return 'give --s3-addressing-style virtual';
  if (error === 'NoSuchBucket') return 'create the bucket, or check --s3-endpoint and --s3-addressing-style';
  if (status === 301 || error === 'AuthorizationHeaderMalformed') return 'set AWS_REGION to the region of the bucket';
  if (status === 401 || status === 403) {
    return 'check the credentials, and that they may list, read, write and delete there';
  }
  return undefined;
}

/** The time that the caller spends with a chunk does not count as silence. */
async function* untilSilent(body: Readable): AsyncGenerator<Uint8Array, void, undefined> {
  const watch = (): NodeJS.Timeout => setTimeout(() => body.destroy(new Error('the service is silent')), SILENCE_MS);
  let timer = watch();
  try {
    for await (const chunk of body) {
      clearTimeout(timer);
      yield chunk;
      timer = watch();
    }
  } finally {
    clearTimeout(timer);
  }
}

/** Parts of equal size, and a last one. Two buffers take turns: a part is valid until the second next one is asked for. */
async function* partsOf(
  chunks: Chunks,
  partBytes: number,
): AsyncGenerator<{ readonly bytes: Uint8Array; readonly isLast: boolean }, void, undefined> {
  let buffer: Buffer = Buffer.allocUnsafe(0);
  let other: Buffer | undefined;
  let used = 0;
  for await (const chunk of chunks) {
    for (let at = 0; at < chunk.length;) {
      if (used === partBytes) {
        yield { bytes: buffer, isLast: false };
        [buffer, other, used] = [other ?? Buffer.allocUnsafe(partBytes), buffer, 0];
      }
      const piece = chunk.subarray(at, at + partBytes - used);
      // Most files are small.
      if (used + piece.length > buffer.length) {
        buffer = Buffer.concat([buffer], Math.min(partBytes, 2 * (used + piece.length)));
      }
      buffer.set(piece, used);
      used += piece.length;
      at += piece.length;
    }
  }
  yield { bytes: buffer.subarray(0, used), isLast: true };
}
