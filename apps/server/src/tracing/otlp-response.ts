/* What the response of a collector means. @see OpenTelemetry, "OTLP Specification", "OTLP/gRPC Response" */
import { GrpcCallError, StatusCode } from '@kontiki/grpc/client';
import { BinaryReader } from '@kontiki/proto';

/** A collector has not accepted all spans of a request, or has a warning. The request must not be repeated. */
export interface PartialSuccess {
  readonly rejected: number;
  readonly error: string;
}

const RETRYABLE: ReadonlySet<number> = new Set([
  StatusCode.Cancelled,
  StatusCode.DeadlineExceeded,
  StatusCode.Aborted,
  StatusCode.OutOfRange,
  StatusCode.Unavailable,
  StatusCode.DataLoss,
]);

/** Decodes an `ExportTraceServiceResponse`. @returns `undefined` after a full success */
export function partialSuccessOf(response: Uint8Array): PartialSuccess | undefined {
  const [partial] = bytesOf(response, 1);
  if (partial === undefined) return undefined;
  const [rejected, error] = [numberOf(partial, 1), textOf(partial, 2)];
  return rejected === 0 && error === '' ? undefined : { rejected, error };
}

/** @returns the time that the collector asks to wait, 0 if it does not; `undefined` if the spans must be dropped */
export function retryDelayMsOf(error: unknown): number | undefined {
  if (!(error instanceof GrpcCallError)) return undefined;
  const askedMs = error.statusDetails && retryInfoMsOf(error.statusDetails);
  if (RETRYABLE.has(error.grpcCode)) return askedMs ?? 0;
  return error.grpcCode === StatusCode.ResourceExhausted ? askedMs : undefined;
}

/** The delay of the `RetryInfo` among the details of a `google.rpc.Status`. */
function retryInfoMsOf(status: Uint8Array): number | undefined {
  const detail = bytesOf(status, 3).find((any) => textOf(any, 1).endsWith('/google.rpc.RetryInfo'));
  if (detail === undefined) return undefined;
  const [duration] = bytesOf(detail, 2).flatMap((retryInfo) => bytesOf(retryInfo, 1));
  return duration === undefined ? 0 : Math.max(numberOf(duration, 1) * 1000 + numberOf(duration, 2) / 1e6, 0);
}

function bytesOf(message: Uint8Array, field: number): readonly Uint8Array[] {
  return valuesOf(message, (field << 3) | 2, (reader) => reader.bytes());
}

function textOf(message: Uint8Array, field: number): string {
  return Buffer.from(bytesOf(message, field).at(-1) ?? []).toString();
}

function numberOf(message: Uint8Array, field: number): number {
  return valuesOf(message, field << 3, (reader) => reader.int64Clamped()).at(-1) ?? 0;
}

function valuesOf<Value>(message: Uint8Array, tag: number, read: (reader: BinaryReader) => Value): readonly Value[] {
  const reader = new BinaryReader(message);
  const values: Value[] = [];
  try {
    while (reader.pos < reader.end) {
      const next = reader.tag();
      if (next === tag) values.push(read(reader));
      else reader.skip(next);
    }
  } catch {
    // Details that cannot be read do not change what the status code says.
    return [];
  }
  return values;
}
