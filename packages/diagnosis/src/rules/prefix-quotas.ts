import type { Cluster } from '../clusters.js';
import { ctlStep, doing, when } from '../command.js';
import type { PrefixQuota, ServerFacts } from '../facts.js';
import type { Finding } from '../finding.js';
import { snapshotStep } from './data-steps.js';
import { bestServer, sizeText } from './text.js';

/** The share of a limit at which the alert fires too. */
const NEARLY_FULL = 0.8;
const GUIDE = 'docs/reference/quotas.md';

/** Finds prefixes that are near their quotas, and members that do not enforce quotas. */
export function* checkPrefixQuotas(cluster: Cluster): Iterable<Finding> {
  const server = bestServer({ ...cluster, running: cluster.running.filter((each) => each.server.prefixQuotas) });
  if (server?.prefixQuotas === undefined) return;
  const { quotas, notEnforcedBy } = server.prefixQuotas;
  if (notEnforcedBy.length > 0) {
    yield {
      rule: 'prefix-quotas-not-enforced',
      severity: 'warning',
      summary: `Prefix quotas do not limit the writes that clients send to ${notEnforcedBy.join(', ')}.`,
      evidence: [`Prefixes with a quota: ${quotas.length}.`, 'etcd does not enforce them.'],
      remedy: [
        snapshotStep(cluster, server),
        ...notEnforcedBy.map((name) =>
          doing(
            'convert',
            `When all members are healthy, stop ${name}, and start this release of Kontiki with its flags and its data`,
            { member: name },
          ),
        ),
      ],
      guide: `${GUIDE}#etcd-members`,
    };
  }
  for (const quota of quotas) yield* checkUsage(quota, server);
}

function* checkUsage({ prefix, bytes, keys, maxBytes, maxKeys }: PrefixQuota, server: ServerFacts): Iterable<Finding> {
  const reached = [
    { flag: '--max-bytes', used: bytes, limit: maxBytes, text: `Size: ${sizeText(bytes)} of ${sizeText(maxBytes)}.` },
    { flag: '--max-keys', used: keys, limit: maxKeys, text: `Keys: ${keys} of ${maxKeys}.` },
  ].filter(({ used, limit }) => limit > 0 && used >= NEARLY_FULL * limit);
  if (reached.length === 0) return;
  const percent = Math.floor(Math.max(...reached.map(({ used, limit }) => (100 * used) / limit)));
  const doubled = reached.map(({ flag, used, limit }) => `${flag}=${2 * Math.max(used, limit)}`);
  const argument = prefix.startsWith('-') ? ['--', prefix] : [prefix];
  yield {
    rule: 'prefix-quota-nearly-full',
    severity: 'warning',
    summary: `The prefix ${prefix} uses ${percent}% of its quota. Writes that would exceed the quota fail.`,
    evidence: reached.map(({ text }) => text),
    remedy: [
      ctlStep('See what fills the prefix', server, ['du', ...argument]),
      when(
        'keys-unused',
        ctlStep('Only if keys are no longer needed: delete them', server, ['del', '--prefix', 'UNUSED_PREFIX']),
      ),
      when(
        'keys-needed',
        ctlStep('Only if all keys are needed: raise the quota', server, ['quota', 'set', ...doubled, ...argument]),
      ),
    ],
    guide: `${GUIDE}#a-prefix-is-full`,
  };
}
