import { Readable } from 'node:stream';
import type { S3Client } from '@aws-sdk/client-s3';
import { S3Storage } from '../../src/backup/storage/s3-storage.js';

const PAGE_KEYS = 7;
const PART_BYTES = 16_000;

/** What happens to a request: it fails before or after its effect, or succeeds when the client repeats it. */
export type Fault = 'refused' | 'response lost' | 'repeated' | 'cut';

interface Input {
  readonly Key: string;
  readonly Body: Uint8Array;
  readonly Prefix: string;
  readonly StartAfter?: string;
  readonly ContinuationToken?: string;
  readonly Range?: string;
  readonly IfNoneMatch?: string;
  readonly UploadId: string;
  readonly PartNumber: number;
  readonly MultipartUpload: { readonly Parts: readonly { readonly PartNumber: number }[] };
}

/** A bucket in memory, in the place of the S3 client, with small pages and parts. */
export class MemoryBucket {
  readonly objects = new Map<string, Uint8Array>();
  readonly uploads = new Map<string, Map<number, Uint8Array>>();
  /** Of each kind. */
  readonly requests = new Map<string, number>();
  /** As services do that do not know `If-None-Match`. */
  ignoresConditions = false;
  #uploads = 0;

  /** @param faultOf  asked for each request, such as `PutObject` */
  storage(faultOf: (request: string) => Fault | undefined = () => undefined): S3Storage {
    const send = async (command: { readonly input: Input }): Promise<unknown> => {
      const request = command.constructor.name.replace(/Command$/, '');
      this.requests.set(request, (this.requests.get(request) ?? 0) + 1);
      const fault = faultOf(request);
      if (fault === 'refused') throw failure('ServiceUnavailable', 503);
      const response = this.#answer(request, command.input, fault === 'cut', 1);
      if (fault === 'response lost') throw new Error('socket hang up');
      return fault === 'repeated' ? this.#answer(request, command.input, false, 2) : response;
    };
    return new S3Storage({ send } as unknown as S3Client, { bucket: 'bucket', prefix: '', partBytes: PART_BYTES });
  }

  #answer(request: string, input: Input, isCut: boolean, attempts: number): unknown {
    const { Key, UploadId } = input;
    const put = (bytes: Uint8Array): void => {
      const isTaken = input.IfNoneMatch === '*' && !this.ignoresConditions && this.objects.has(Key);
      if (isTaken) throw failure('PreconditionFailed', 412, attempts);
      this.objects.set(Key, bytes);
    };
    switch (request) {
      case 'ListObjectsV2': {
        const after = input.ContinuationToken ?? input.StartAfter ?? '';
        const keys = [...this.objects.keys()].filter((key) => key.startsWith(input.Prefix) && key > after).sort();
        const Contents = keys.slice(0, PAGE_KEYS).map((key) => ({ Key: key, Size: this.objects.get(key)!.length }));
        return { Contents, IsTruncated: keys.length > PAGE_KEYS, NextContinuationToken: Contents.at(-1)?.Key };
      }
      case 'GetObject': {
        const bytes = this.objects.get(Key)?.subarray(Number(/\d+/.exec(input.Range ?? '0')));
        if (bytes === undefined) throw failure('NoSuchKey', 404);
        const sent = isCut ? bytes.subarray(0, bytes.length >> 1) : bytes;
        return { ContentLength: bytes.length, Body: Readable.from(sent.length === 0 ? [] : [sent]) };
      }
      case 'PutObject':
        return put(new Uint8Array(input.Body));
      case 'DeleteObject':
        return this.objects.delete(Key);
      case 'CreateMultipartUpload':
        this.uploads.set(String(++this.#uploads), new Map());
        return { UploadId: String(this.#uploads) };
      case 'UploadPart':
        this.uploads.get(UploadId)!.set(input.PartNumber, new Uint8Array(input.Body));
        return {};
      case 'CompleteMultipartUpload': {
        const parts = this.uploads.get(UploadId);
        if (parts === undefined) throw failure('NoSuchUpload', 404, attempts);
        put(Buffer.concat(input.MultipartUpload.Parts.map(({ PartNumber }) => parts.get(PartNumber)!)));
        return this.uploads.delete(UploadId);
      }
      case 'AbortMultipartUpload':
        return this.uploads.delete(UploadId);
      default:
        throw failure('NotImplemented', 501);
    }
  }
}

function failure(name: string, httpStatusCode: number, attempts = 1): Error {
  return Object.assign(new Error(name), { name, $metadata: { httpStatusCode, attempts } });
}
