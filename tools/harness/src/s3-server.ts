import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, existsSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, request, type Server } from 'node:http';
import { tmpdir } from 'node:os';
import { basename, delimiter, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { repositoryRoot } from './binaries.js';
import { freePorts } from './free-ports.js';

const READY_MS = 180_000;
const [ACCESS_KEY, SECRET_KEY] = ['kontiki-test', 'only-for-tests'];
const PORT_FLAGS = ['master', 'volume', 'filer', 's3'].flatMap((part) => [`${part}.port`, `${part}.port.grpc`]);

/** @returns undefined if it is missing; this is logged, since its tests are skipped */
export function findBackupProgram(name: 'weed' | 'age' | 'age-keygen'): string | undefined {
  const folders = [join(repositoryRoot, '.setup/programs/usr/bin'), ...(process.env['PATH'] ?? '').split(delimiter)];
  const found = folders.map((folder) => join(folder, name)).find(existsSync);
  if (found === undefined)
    console.warn(`skipped: there is no ${name} here (tools/setup/install-backup-programs.sh brings it)`);
  return found;
}

/** What a request meets: a status instead of the server, or a connection that ends in the response. */
export type S3Fault = 500 | 503 | 'cut';

/** The S3 server of SeaweedFS on loopback, with the bucket `backups`, behind a proxy that can make requests fail. */
export class S3Server {
  /** Asked for each request. */
  faultOf: (method: string) => S3Fault | undefined = () => undefined;
  /** By method, and by fault. */
  readonly counts: Map<string, number> = new Map();
  readonly #program: string;
  readonly #directory = mkdtempSync(join(tmpdir(), 'kontiki-s3-'));
  readonly #ports: readonly number[];
  readonly #proxy: Server;
  #process: ChildProcess | undefined;

  private constructor(program: string, ports: readonly number[]) {
    this.#program = program;
    this.#ports = ports;
    this.#proxy = createServer((incoming, response) => {
      const { method = '', url: path, headers } = incoming;
      const fault = this.faultOf(method);
      this.counts.set(String(fault ?? method), (this.counts.get(String(fault ?? method)) ?? 0) + 1);
      if (typeof fault === 'number') {
        const body = `<Error><Code>${fault === 500 ? 'InternalError' : 'SlowDown'}</Code><Message>fault</Message></Error>`;
        incoming.resume().on('end', () => response.writeHead(fault).end(body));
        return;
      }
      const forwarded = request({ host: '127.0.0.1', port: this.#port('s3.port'), method, path, headers }, (answer) => {
        answer.on('error', () => response.destroy());
        if (fault === 'cut' && method !== 'GET') return void answer.resume().on('end', () => response.destroy());
        response.writeHead(answer.statusCode!, answer.headers);
        if (fault === undefined) return void answer.pipe(response);
        answer.once('data', (chunk: Buffer) =>
          response.write(chunk.subarray(0, chunk.length >> 1), () => response.destroy()),
        );
        answer.once('end', () => response.destroy());
      });
      forwarded.on('error', () => response.destroy());
      incoming.on('error', () => forwarded.destroy()).pipe(forwarded);
    });
  }

  static async start(program: string): Promise<S3Server> {
    const server = new S3Server(program, await freePorts(PORT_FLAGS.length + 1));
    try {
      await once(server.#proxy.listen(server.#ports.at(-1), '127.0.0.1'), 'listening');
      await server.launch();
      return server;
    } catch (error) {
      await server.dispose();
      throw error;
    }
  }

  get endpoint(): string {
    return `http://127.0.0.1:${this.#ports.at(-1)}`;
  }

  /** For clients. They read no file of the user's, and ask no metadata service. */
  get env(): Readonly<Record<string, string>> {
    return {
      AWS_ENDPOINT_URL: this.endpoint,
      AWS_ACCESS_KEY_ID: ACCESS_KEY,
      AWS_SECRET_ACCESS_KEY: SECRET_KEY,
      AWS_CONFIG_FILE: join(this.#directory, 'none'),
      AWS_SHARED_CREDENTIALS_FILE: join(this.#directory, 'none'),
      AWS_EC2_METADATA_DISABLED: 'true',
    };
  }

  /** Starts the process, also after `kill`, and waits until it stores files. */
  async launch(): Promise<void> {
    const credentials = [{ accessKey: ACCESS_KEY, secretKey: SECRET_KEY }];
    const identities = [{ name: 'test', credentials, actions: ['Admin', 'Read', 'Write', 'List'] }];
    writeFileSync(join(this.#directory, 's3.json'), JSON.stringify({ identities }));
    const flags = [
      ...['-dir=.', '-ip=127.0.0.1', '-ip.bind=127.0.0.1', '-master.telemetry=false', '-master.volumeSizeLimitMB=1024'],
      ...['-volume.max=40', '-s3', '-s3.config=s3.json', '-s3.port.iceberg=0'],
      ...['filer', 's3'].map((part) => `-${part}.localSocket=${join(this.#directory, `${part}.sock`)}`),
      ...PORT_FLAGS.map((flag) => `-${flag}=${this.#port(flag)}`),
    ];
    const log = openSync(join(this.#directory, 'log'), 'a');
    const env = { HOME: this.#directory, TMPDIR: this.#directory };
    const child = spawn(this.#program, ['server', ...flags], {
      cwd: this.#directory,
      env,
      stdio: ['ignore', log, log],
    });
    closeSync(log);
    this.#process = child;
    const filer = `http://127.0.0.1:${this.#port('filer.port')}`;
    for (const endMs = performance.now() + READY_MS; performance.now() < endMs && child.exitCode === null;) {
      // A folder of the filer is a bucket.
      const stored = await fetch(`${filer}/buckets/backups/ready`, { method: 'PUT', body: 'yes' }).catch(
        () => undefined,
      );
      const listed = await fetch(`http://127.0.0.1:${this.#port('s3.port')}/status`).catch(() => undefined);
      if (stored?.ok && listed?.ok) return;
      await sleep(250);
    }
    throw new Error(`SeaweedFS does not start:\n${readFileSync(join(this.#directory, 'log'), 'utf8').slice(-3_000)}`);
  }

  /** The size of each object in a folder of the bucket, by its name. */
  async sizesIn(folder: string): Promise<ReadonlyMap<string, number>> {
    const url = `http://127.0.0.1:${this.#port('filer.port')}/buckets/backups/${folder}/?limit=100000`;
    const listing = await (await fetch(url, { headers: { accept: 'application/json' } })).json();
    const { Entries } = listing as { readonly Entries: readonly { FullPath: string; FileSize: number }[] };
    return new Map(Entries.map(({ FullPath, FileSize }) => [basename(FullPath), FileSize]));
  }

  /** With SIGKILL. */
  async kill(): Promise<void> {
    const child = this.#process;
    if (child === undefined || child.exitCode !== null || child.signalCode !== null) return;
    child.kill('SIGKILL');
    await once(child, 'exit');
  }

  async dispose(): Promise<void> {
    await this.kill();
    this.#proxy.close().closeAllConnections();
    rmSync(this.#directory, { recursive: true, force: true });
  }

  #port(flag: string): number {
    return this.#ports[PORT_FLAGS.indexOf(flag)]!;
  }
}
