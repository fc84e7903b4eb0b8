import { X509Certificate } from 'node:crypto';
import { ChainVerifier, PeerCertificate, readFields } from '@kontiki/daemon/tls';
import { createDraft, issue, NOW_MS } from '../chains/draft.js';
import { TOPICS } from '../chains/variations.js';
import { pemOf } from '../chains/verdicts.js';
import type { Target } from '../target.js';

const OPTIONS = { purpose: 'client', nowMs: NOW_MS, isResumed: false } as const;

/** The certificate of a handshake, in DER. */
export const certificate: Target = {
  name: 'certificate',
  async seeds() {
    return Object.values(TOPICS)
      .flat()
      .filter(({ name }) => !name.startsWith('critical'))
      .map((variation) => {
        const draft = createDraft('ca0', true);
        variation.apply(draft, draft);
        return issue(draft, draft);
      });
  },
  async run(bytes) {
    const raw = Buffer.from(bytes);
    let x509: X509Certificate;
    try {
      // `readFields` needs only the bytes, so it also gets those that this version of OpenSSL refuses.
      readFields({ raw } as X509Certificate);
      x509 = new X509Certificate(raw);
    } catch (error) {
      // A TypeError or a RangeError is a missing check.
      if ((error as Error).name !== 'Error') throw error;
      return;
    }
    // As its own anchor, it passes without a valid signature. A handshake expects neither call to throw.
    const verdict = new ChainVerifier(Buffer.from(pemOf(x509.raw))).verify([x509], OPTIONS);
    if (verdict.kind === 'trusted') new PeerCertificate(x509).isFor('127.0.0.1');
  },
};
