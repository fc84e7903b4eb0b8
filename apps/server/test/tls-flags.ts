import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Authority, Identity } from '@kontiki-tools/harness';

/**
 * Flags for TLS with required certificates on the ports of gRPC, HTTP, metrics and peers. Writes their files to
 * `folder`, the revocation list as `list.crl`.
 */
export function tlsFlags(
  folder: string,
  ports: readonly number[],
  authority: Authority,
  own: Identity,
  revocations: Uint8Array | string,
): string[] {
  const file = (name: string, content: string | Uint8Array): string => {
    writeFileSync(join(folder, name), content, { mode: 0o600 });
    return join(folder, name);
  };
  const [grpc, http, metrics, peers] = ports.map((port) => `https://127.0.0.1:${port}`);
  return [
    `--listen-client-urls=${grpc}`,
    `--advertise-client-urls=${grpc}`,
    `--listen-client-http-urls=${http}`,
    `--listen-metrics-urls=${metrics}`,
    `--listen-peer-urls=${peers}`,
    `--initial-advertise-peer-urls=${peers}`,
    `--initial-cluster=default=${peers}`,
    ...['', 'peer-'].flatMap((side) => [
      `--${side}cert-file=${file('own.crt', own.cert)}`,
      `--${side}key-file=${file('own.key', own.key)}`,
      `--${side}trusted-ca-file=${file('ca.crt', authority.certificate)}`,
      `--${side === '' ? 'client' : 'peer'}-crl-file=${file('list.crl', revocations)}`,
    ]),
  ];
}
