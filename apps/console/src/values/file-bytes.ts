import { TransferError } from '@kontiki/transfer';

/** The content of a file that the user has chosen. @throws TransferError */
export async function bytesOfFile(file: Blob): Promise<Uint8Array<ArrayBuffer>> {
  try {
    return new Uint8Array(await file.arrayBuffer());
  } catch (error) {
    // Browsers refuse a file that was saved again, and blame permissions.
    throw error instanceof DOMException ? new TransferError('transfer.unreadable') : error;
  }
}
