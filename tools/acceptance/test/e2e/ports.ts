import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { Authority, freePorts, type ServerProcess } from '@kontiki-tools/harness';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { startInstalled } from '../../src/installed-server.js';

/** Every port, with and without TLS, responds to curl in each version of HTTP. */
export function ports(curl: string, kontikid: () => string): void {
  let server: ServerProcess;
  let urls: { readonly client: string; readonly secure: string; readonly metrics: string };
  const ca = (): string => join(server.directory, 'ca.pem');

  beforeAll(async () => {
    const authority = await Authority.create('acceptance');
    const { cert, key } = await authority.issue({ addresses: ['127.0.0.1'] });
    const [client, peer, metrics] = (await freePorts(3)) as [number, number, number];
    server = await startInstalled({
      kontikid: kontikid(),
      ports: { client, peer },
      files: { 'ca.pem': authority.certificate, 'server.pem': cert, 'server.key': key },
      flags: [
        // One port for both, as in etcd.
        `--listen-client-urls=http://127.0.0.1:${client},https://127.0.0.1:${client}`,
        `--advertise-client-urls=http://127.0.0.1:${client}`,
        `--listen-metrics-urls=https://127.0.0.1:${metrics}`,
        `--listen-peer-urls=http://127.0.0.1:${peer}`,
        '--cert-file=server.pem',
        '--key-file=server.key',
      ],
    });
    urls = {
      client: server.clientUrl,
      secure: `https://${server.endpoint}`,
      metrics: `https://127.0.0.1:${metrics}`,
    };
  });
  afterAll(() => server?.dispose());

  const ask = async (url: string, ...flags: string[]): Promise<string> => {
    const args = ['--silent', '--show-error', '--max-time', '10', '--cacert', ca(), '--output', '/dev/null'];
    const format = ['--write-out', '%{http_version} %{http_code}'];
    const { stdout } = await promisify(execFile)(curl, [...args, ...format, ...flags, url]);
    return stdout;
  };

  it.each(['client', 'secure', 'metrics'] as const)('%s, by HTTP/1.1', async (port) => {
    expect(await ask(`${urls[port]}/metrics`, '--http1.1')).toBe('1.1 200');
  });
  it.each(['secure', 'metrics'] as const)('%s, by HTTP/2, which TLS negotiates', async (port) => {
    expect(await ask(`${urls[port]}/metrics`, '--http2')).toBe('2 200');
  });
  it.each(['client', 'secure'] as const)('%s: a put as JSON', async (port) => {
    const file = join(server.directory, 'put.json');
    writeFileSync(file, '{"key":"Zm9v","value":"YmFy"}');
    expect(await ask(`${urls[port]}/v3/kv/put`, '--data', `@${file}`)).toMatch(/^(1\.1|2) 200$/);
  });
}
