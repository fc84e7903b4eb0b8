import { type ClientsPage, type ClientsReport, listClients } from '@kontiki/diagnosis';
import type { Key } from '@kontiki/transfer';
import { t } from '../i18n/index.js';
import { Code, type Gateway, GatewayError } from './gateway.js';

/** The watches, and the leases, that are read of one client. */
const LIMIT = 10;
const MEMBER_TIMEOUT_MS = 8000;
const UNIMPLEMENTED = 12;

/**
 * The clients of all members, or those of a key. The member that serves the page asks the others.
 * @throws GatewayError if that member does not answer
 */
export async function readClients(gateway: Gateway, key: Key, signal: AbortSignal): Promise<ClientsReport> {
  const read = async (memberID: string | undefined, key: string): Promise<ClientsPage[]> => {
    const limited = AbortSignal.any([signal, AbortSignal.timeout(MEMBER_TIMEOUT_MS)]);
    const pages: ClientsPage[] = [];
    for await (const page of gateway.download<ClientsPage>('clients/list', { key, limit: LIMIT, memberID }, limited))
      pages.push(page);
    if (limited.aborted) throw new GatewayError(Code.Unavailable, t('clients.timeout'));
    return pages;
  };
  const own = await read(undefined, btoa(key));
  return listClients(own[0]?.members ?? [], btoa(key), async ({ ID }, asked) => {
    if (ID === own[0]?.header.member_id && asked === btoa(key)) return own;
    return read(ID, asked).catch((error: GatewayError) => {
      throw error.code === UNIMPLEMENTED ? new Error(t('clients.unimplemented')) : error;
    });
  });
}
