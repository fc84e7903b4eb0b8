/* It is here because only this package depends on both the server and kontikictl. */
import { parseCommandLine } from 'kontiki/internal';
import { SHARED_KEYS, settingsProblem } from 'kontikictl/internal';
import { expect, it } from 'vitest';

const LIMITS = [0, 4, 31, 200, 500, 50_000, 1_000_000, 31_536_000, 2 ** 32, 2 ** 53];
const VALUES = [
  ...LIMITS.flatMap((limit) => [limit - 1, limit, limit + 1]),
  ...['8GiB', '1MB', '1.3', '8e9', '08', '0x10', '1_000', '"10"', '" 10 "', '10\u00a0', '1h', '7d', '-1s', '0s'],
  ...['true', 'off', 'WARNING', '~', 'null', '"null"', '""', '" "', '[]', '[10]', '[a, b]', '[[a]]', '“a”'],
  ...['TLS1.2', 'TLS1.3', '[TLS_AES_128_GCM_SHA256, TLS_RSA_WITH_AES_128_CBC_SHA]', 'AllBeta=maybe'],
];

function serverProblem(config: string): string | undefined {
  const outcome = parseCommandLine(['--config-file', 'config.yml'], {}, () => config);
  return outcome.kind === 'fail' ? outcome.message : undefined;
}

function disagree(config: string): boolean {
  return (serverProblem(config) === undefined) !== (settingsProblem(config) === undefined);
}

it.each(SHARED_KEYS)('kontikictl and the server accept the same values of %s', (key) => {
  // Their messages list the choices, limits and feature gates, so new ones are tried too.
  const wrong = `${key}: wrong`;
  const words = [...new Set(`${serverProblem(wrong)} ${settingsProblem(wrong)}`.match(/\w+/g))];
  const values = [...VALUES, ...words, ...(key === 'feature-gates' ? words.map((word) => `${word}=true`) : [])];
  expect(values.map((value) => `${key}: ${value}`).filter(disagree)).toEqual([]);
});

it('kontikictl and the server accept the same combinations', () => {
  const configs = [
    ...VALUES.flatMap((value) => [
      `ETCD_ELECTION_TIMEOUT: 2500\nheartbeat-interval: ${value}`,
      `auto-compaction-mode: revision\nauto-compaction-retention: ${value}`,
      `tls-min-version: TLS1.3\ntls-max-version: ${value}`,
      `tls-min-version: TLS1.3\ncipher-suites: ${value}`,
    ]),
    'feature-gates: AllAlpha=true,LeaseCheckpoint=false',
    'feature-gates: [LeaseCheckpointPersist=true, LeaseCheckpoint=true]',
    'feature-gates: LeaseCheckpointPersist=true\nexperimental-enable-lease-checkpoint: true',
  ];
  expect(configs.filter(disagree)).toEqual([]);
});
