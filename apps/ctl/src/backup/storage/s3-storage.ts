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
  type S3Client,
  type S3ServiceException,
  UploadPartCommand,
} from '@aws-sdk/client-s3';
import { BackupError, isBackupError, missing } from '../errors.js';
import { Checksum } from '../hashes.js';
import { SILENCE_MS } from './s3-client.js';
import type { Chunks, ListOptions, Storage, StoredFile } from './storage.js';

/** Two parts are in memory. With the 10,000 parts that S3 takes, a file can have 80 GB. */
const PART_BYTES = 8 << 20;
/** How often a download is continued without that a byte arrives. */
const MAX_FRUITLESS_READS = 5;

export interface S3Options {
  readonly bucket: string;
  /** Of all keys: empty, or with a slash at its end. */
  readonly prefix: string;
  readonly partBytes?: number;
}

/** Objects in a bucket of S3, or of a service with its API. The client repeats the requests that the service says can be repeated. */
export class S3Storage implements Storage {
  readonly #client: S3Client;
  readonly #options: Required<S3Options>;
  readonly location: string;

  constructor(client: S3Client, options: S3Options) {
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
    for (let at = start, fruitless = 0; ; ) {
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
          const put = this.#client.send(new PutObjectCommand({ ...body, IfNoneMatch: '*' }));
          return await this.#commit(name, put, checksum);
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
      const complete = { ...object, UploadId: uploadId, MultipartUpload: { Parts: parts }, IfNoneMatch: '*' };
      await this.#commit(name, this.#client.send(new CompleteMultipartUploadCommand(complete)), checksum);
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

  /** Waits for the request that makes an object appear. If its response was lost, the repetition finds our own object. */
  async #commit(name: string, request: Promise<unknown>, checksum: Checksum): Promise<void> {
    try {
      await request;
    } catch (error) {
      const { name: code, $metadata: { httpStatusCode, attempts = 1 } = {} } = error as S3ServiceException;
      const isTaken = httpStatusCode === 412;
      if (attempts > 1 && (isTaken || code === 'NoSuchUpload') && (await this.#has(name, checksum.hex()))) return;
      throw isTaken ? new BackupError('EXISTS', `${this.location}/${name} exists`) : this.#explain(error);
    }
  }

  async #has(name: string, sha256: string): Promise<boolean> {
    const stored = new Checksum();
    try {
      for await (const chunk of this.read(name)) stored.add(chunk);
    } catch (error) {
      if (isBackupError(error, 'MISSING')) return false;
      throw error;
    }
    return stored.hex() === sha256;
  }

  #object(name: string): { readonly Bucket: string; readonly Key: string } {
    return { Bucket: this.#options.bucket, Key: this.#options.prefix + name };
  }

  #explain(cause: unknown): BackupError {
    const { name, message, code, $metadata } = cause as S3ServiceException & { readonly code?: string };
    const status = $metadata?.httpStatusCode;
    const remedy = remedyOf(name, status);
    const reason = status === undefined ? message || code : `${status} ${name}: ${message}`;
    if (remedy === undefined) return new BackupError('STORAGE', `${this.location}: ${reason}`, { cause });
    return new BackupError('REFUSED', `${this.location}: ${reason}: ${remedy}`, { cause });
  }

  readonly #fail = (error: unknown): never => {
    throw this.#explain(error);
  };
}

/** @returns undefined if the request may succeed later */
function remedyOf(error: string, status: number | undefined): string | undefined {
  if (error === 'CredentialsProviderError') {
    return 'set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, AWS_PROFILE or AWS_WEB_IDENTITY_TOKEN_FILE, or give --s3-metadata-service';
  }
  if (error === 'NoSuchBucket') return 'create the bucket, or check --s3-endpoint';
  if (status === 301 || error === 'AuthorizationHeaderMalformed') return 'set AWS_REGION to the region of the bucket';
  if (status === 401 || status === 403) return 'check the credentials, and that they may list, read and write there';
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
    for (let at = 0; at < chunk.length; ) {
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
