import { createPrivateKey, randomBytes, X509Certificate } from 'node:crypto';
import { BmpString, OctetString } from 'asn1js';
import * as pki from 'pkijs';
import type { Identity } from './authority.js';

const KEY_BAG = '1.2.840.113549.1.12.10.1.2';
const CERTIFICATE_BAG = '1.2.840.113549.1.12.10.1.3';
const FRIENDLY_NAME = '1.2.840.113549.1.9.20';
const LOCAL_KEY_ID = '1.2.840.113549.1.9.21';
/** The same as for the key. Generated passphrases have 128 random bits, so they need no more stretching. */
const MAC_ITERATIONS = 2048;

/** Encodes a PKCS #12 file. The key is encrypted with PBKDF2 and AES-256, and the file has an HMAC with SHA-256. */
export async function encodePkcs12(
  { cert, key }: Identity,
  { name, passphrase }: { readonly name: string; readonly passphrase: string },
): Promise<Uint8Array> {
  // Importers pair the key with its certificate by these attributes.
  const bagAttributes = [
    new pki.Attribute({ type: FRIENDLY_NAME, values: [new BmpString({ value: name })] }),
    new pki.Attribute({ type: LOCAL_KEY_ID, values: [new OctetString({ valueHex: randomBytes(20) })] }),
  ];
  const certificates = cert.split(/(?=-----BEGIN CERTIFICATE)/).map((text, at) => {
    const parsedValue = pki.Certificate.fromBER(new Uint8Array(new X509Certificate(text).raw));
    const bagValue = new pki.CertBag({ parsedValue });
    return new pki.SafeBag({ bagId: CERTIFICATE_BAG, bagValue, ...(at === 0 && { bagAttributes }) });
  });
  const encrypted = createPrivateKey(key).export({ type: 'pkcs8', format: 'der', cipher: 'aes-256-cbc', passphrase });
  const bagValue = pki.PKCS8ShroudedKeyBag.fromBER(new Uint8Array(encrypted));
  const safeContents = [certificates, [new pki.SafeBag({ bagId: KEY_BAG, bagValue, bagAttributes })]].map(
    (safeBags) => ({ privacyMode: 0, value: new pki.SafeContents({ safeBags }) }),
  );
  const authenticatedSafe = new pki.AuthenticatedSafe({ parsedValue: { safeContents } });
  await authenticatedSafe.makeInternalValues({ safeContents: [{}, {}] });
  const file = new pki.PFX({ parsedValue: { integrityMode: 0, authenticatedSafe } });
  await file.makeInternalValues({
    password: Uint8Array.from(Buffer.from(passphrase)).buffer,
    iterations: MAC_ITERATIONS,
    pbkdf2HashAlgorithm: 'SHA-256',
    hmacHashAlgorithm: 'SHA-256',
  });
  return new Uint8Array(file.toSchema().toBER());
}
