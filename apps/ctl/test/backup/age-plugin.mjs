// A plugin of age that stands in for a hardware key: it opens `p256tag` stanzas with the key in TOKEN_KEY (RFC 9180).
import { createDecipheriv, createECDH, createHmac } from 'node:crypto';
import { createInterface } from 'node:readline';

const bytes = (...parts) => Buffer.concat(parts.map((part) => Buffer.from(part)));
const hmac = (key, ...parts) =>
  createHmac('sha256', key)
    .update(bytes(...parts))
    .digest();
const extract = (suite, salt, label, input) => hmac(salt, 'HPKE-v1', suite, label, input);
const expand = (suite, key, label, info, length) =>
  hmac(key, [0, length], 'HPKE-v1', suite, label, info, [1]).subarray(0, length);
const [KEM, HPKE] = [bytes('KEM', [0, 16]), bytes('HPKE', [0, 16, 0, 1, 0, 3])];

function unwrap(ephemeral, wrapped) {
  const token = createECDH('prime256v1');
  token.setPrivateKey(process.env.TOKEN_KEY, 'hex');
  const agreed = extract(KEM, '', 'eae_prk', token.computeSecret(ephemeral));
  const shared = expand(KEM, agreed, 'shared_secret', bytes(ephemeral, token.getPublicKey()), 32);
  const info = extract(HPKE, '', 'info_hash', 'age-encryption.org/p256tag');
  const context = bytes([0], extract(HPKE, '', 'psk_id_hash', ''), info);
  const secret = extract(HPKE, shared, 'secret', '');
  const [key, nonce] = [expand(HPKE, secret, 'key', context, 32), expand(HPKE, secret, 'base_nonce', context, 12)];
  const decipher = createDecipheriv('chacha20-poly1305', key, nonce).setAuthTag(wrapped.subarray(16));
  return bytes(decipher.update(wrapped.subarray(0, 16)), decipher.final());
}

const base64 = (value) => Buffer.from(value).toString('base64').replaceAll('=', '');
const lines = [];
for await (const line of createInterface(process.stdin)) {
  lines.push(line);
  if (line === '-> ok') process.stdout.write('-> done\n\n');
  if (line !== '-> done') continue;
  const at = lines.findIndex((each) => each.includes(' p256tag '));
  const [ephemeral, wrapped] = [lines[at].split(' ').at(-1), lines[at + 1]].map((text) => Buffer.from(text, 'base64'));
  const reply = process.env.TOKEN_KEY
    ? `file-key 0\n${base64(unwrap(ephemeral, wrapped))}`
    : `error internal\n${base64('insert the token')}`;
  process.stdout.write(`-> ${reply}\n`);
}
