/** Lets Prometheus watch the guides that are runbooks: the alert must fire before their steps, and end after them. */
import { readFileSync } from 'node:fs';
import { parseGuide } from '../../src/guides/guide.js';
import { Runbook } from './alert-rig.js';
import { insertBefore } from './leaked-credential-checks.js';

/** The commands of a section, except for those that are meant to fail. */
function commandsOf(link: string): readonly string[] {
  const steps = parseGuide(new Runbook(`docs/guides/${link}`).text).filter(({ ends }) => ends === 'succeeds');
  return steps.map(({ commands }) => commands.join('\n'));
}

const [issueCertificate, configure, startPrometheus] = commandsOf('monitoring.md#set-up');

export const FUNCTIONS: string = readFileSync(new URL('alert-checks.sh', import.meta.url), 'utf8');

/** The alerts fire without their waiting times, which `rules.test.yml` covers. */
const WATCH = `${FUNCTIONS}
${issueCertificate}
${configure}
sed -i '/^ *for: /d; s/scrape_interval: 5s/scrape_interval: 2s/; s/: 5s/: 1s/' /etc/prometheus-kontiki/*.yml
${startPrometheus}`;

/** Certificates are backdated by a day, so this one is near the end of its lifetime. */
const EXPIRE_SOON = 'kontikictl cert renew m1 --valid-for 1h; kontikictl cluster deploy';

/** For each guide, the commands that run before a piece of its text. */
const BEFORE: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  'lose-the-quorum.md': {
    '<!-- trial:': WATCH,
    '## Recover from a surviving member': 'fires KontikiNoQuorum',
    '## If no member has survived': 'all_have greeting hello; ends KontikiNoQuorum',
  },
  'disk-full.md': {
    '<!-- trial:': WATCH,
    '## The quota is reached': 'fires KontikiNoSpace; fires KontikiQuotaNearlyUsed',
    '## Emergency compaction': `all_have big "$(cat value)"; ends 'KontikiNoSpace|KontikiQuotaNearlyUsed'`,
  },
  'damaged-member.md': {
    '<!-- trial:': WATCH,
    '## Find the corrupt member': 'fires KontikiCorrupt',
    // Before the guide writes this key again.
    'The cluster [completes the rebuild]': 'all_have greeting hello; ends KontikiCorrupt',
  },
  'back-up-and-restore.md': { '**A restore also brings back': `${FUNCTIONS}\nall_have app/colour blue` },
  'tls.md': {
    '## Renew certificates': `${WATCH}
ssh 10.0.0.2 'echo an interrupted copy > /var/lib/kontiki/m2/member.crt'
fires KontikiCertificateFilesInvalid
${new Runbook('docs/guides/tls.md#renew-certificates').code('--overwrite')}
${EXPIRE_SOON}
fires KontikiCertificateExpiresSoon`,
    '## Replace the CA': `ends 'KontikiCertificate.*'

${EXPIRE_SOON}
fires KontikiCertificateExpiring
${commandsOf('expired-certificates.md#certificates-made-by-cluster-init').at(-1)}
ends 'KontikiCertificate.*'
all_have greeting hello
# As a client with a certificate of the old CA, it would block the rotation.
systemctl kill --signal KILL prometheus-kontiki`,
  },
};

/** @returns an edit for this guide, which leaves the sections that it continues as they are */
export function withAlertChecks(guide: string): (markdown: string, name: string) => string {
  return (markdown, name) => insertBlocks(markdown, name === guide ? (BEFORE[guide] ?? {}) : {});
}

/** @param blocks  commands, by the piece of text before which they run */
export function insertBlocks(markdown: string, blocks: Readonly<Record<string, string>>): string {
  return Object.entries(blocks).reduce(
    (text, [mark, commands]) => insertBefore(text, mark, `\`\`\`sh\n${commands}\n\`\`\`\n\n`),
    markdown,
  );
}
