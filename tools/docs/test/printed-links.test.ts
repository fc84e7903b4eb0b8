/** Messages, findings of `doctor` and alert rules name pages of the manual, and stay installed after those change. */
import { execFileSync } from 'node:child_process';
import { repositoryRoot } from '@kontiki-tools/harness';
import { expect, it } from 'vitest';
import { anchorsOf } from '../src/markdown.js';
import { readRepositoryPages } from '../src/repository-pages.js';

const PRINTED_BY_RELEASES: readonly string[] = [
  'ADVISORIES.md',
  'SECURITY.md#advisories',
  'docs/coming-from/bitnami.md',
  'docs/coming-from/debian.md',
  'docs/guides/back-up-and-restore.md',
  'docs/guides/back-up-and-restore.md#know-when-it-stops',
  'docs/guides/change-addresses.md',
  'docs/guides/damaged-member.md',
  'docs/guides/deploy.md',
  'docs/guides/deploy.md#missing-pods',
  'docs/guides/disk-full.md',
  'docs/guides/expired-certificates.md',
  'docs/guides/lose-a-member.md',
  'docs/guides/lose-the-quorum.md',
  'docs/guides/lose-the-quorum.md#if-you-forced-the-wrong-member',
  'docs/guides/monitoring.md',
  'docs/guides/monitoring.md#a-member-in-trouble',
  'docs/guides/monitoring.md#missing-members',
  'docs/guides/monitoring.md#no-leader-no-connection',
  'docs/guides/monitoring.md#slow-or-unstable',
  'docs/guides/monitoring.md#the-quota-will-be-reached',
  'docs/guides/monitoring.md#too-many-open-files',
  'docs/guides/move-in-from-etcd.md',
  'docs/guides/move-out-to-etcd.md',
  'docs/guides/recover-with-helm.md',
  'docs/guides/set-up-a-cluster.md',
  'docs/guides/short-lived-certificates.md',
  'docs/guides/tls.md#renew-certificates',
  'docs/guides/tls.md#replace-the-ca',
  'docs/guides/upgrade.md',
  'docs/guides/users-and-roles.md',
  'docs/production-checklist.md',
  'docs/reference/auth.md#limit-its-size',
  'docs/reference/certificates.md',
  'docs/reference/data-directory.md',
  'docs/reference/deploy.md',
  'docs/reference/doctor.md#enable-tls',
  'docs/reference/kontikictl.md',
  'docs/reference/metrics.md',
  'docs/reference/overload.md',
  'docs/reference/overload.md#memory',
  'docs/reference/quotas.md',
  'docs/reference/quotas.md#a-prefix-is-full',
  'docs/reference/service.md',
  'docs/reference/sizing.md',
  'docs/troubleshooting.md',
  'docs/troubleshooting.md#members-hold-different-data',
];

const anchors = new Map(readRepositoryPages(repositoryRoot).map(({ file, markdown }) => [file, anchorsOf(markdown)]));

function isDead(link: string): boolean {
  const [file, anchor] = link.split('#');
  return anchor === undefined ? !anchors.has(file!) : !anchors.get(file!)?.has(anchor);
}

it('the pages and headings that releases up to 0.5.0 print still exist', () => {
  expect(PRINTED_BY_RELEASES.filter(isDead)).toEqual([]);
});

it('the pages and headings that the programs, alert rules and deployments name exist', () => {
  const link =
    '(docs/((guides|reference)/[a-z0-9.-]+|troubleshooting|production-checklist)|ADVISORIES)\\.md(#[a-z0-9-]+)?';
  const args = ['grep', '-ohE', link, '--', 'apps/*/src/*', 'packages/*/src/*', 'ops', 'deploy', ':!*.test.*'];
  const links = execFileSync('git', args, { cwd: repositoryRoot, encoding: 'utf8' }).trim().split('\n');
  expect(links.filter(isDead)).toEqual([]);
});
