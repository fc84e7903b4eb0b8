import type { rpc } from '@kontiki/proto';

/** The puts of both branches of a transaction, and of those nested in it. */
export function putsOf({ success, failure }: rpc.TxnRequest, puts: rpc.PutRequest[] = []): readonly rpc.PutRequest[] {
  for (const branch of [success, failure]) {
    for (const { request } of branch) {
      if (request?.$case === 'requestPut') puts.push(request.value);
      else if (request?.$case === 'requestTxn') putsOf(request.value, puts);
    }
  }
  return puts;
}
