import { KEY_SPACE, keyOf } from '../key-space.js';

/** Too high to refuse or delay a write. */
const LIMITS = { maxBytes: 1e9, maxKeys: 1e6, maxWrites: 1e6 };

/** Sets one quota for every ten keys of the key space. */
export async function setQuotas(url: string): Promise<void> {
  for (let key = 0; key < KEY_SPACE; key += 10) {
    const prefix = Buffer.from(keyOf(key).subarray(0, -1)).toString('base64');
    const body = JSON.stringify({ quota: { prefix, ...LIMITS } });
    const response = await fetch(`${url}/v3/quota/set`, { method: 'POST', body });
    const text = await response.text();
    if (!response.ok) throw new Error(`cannot set a quota: ${text}`);
  }
}
