import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { ServerLogger } from '@kontiki/daemon/log';
import type { LogFields, Logger } from '@kontiki/std';
import { Client, freePorts, type Identity, type ServerTls } from '@kontiki-tools/harness';
import { parseCommandLine } from '../src/config/parse.js';
import { Server } from '../src/server/server.js';

export interface LogLine {
  readonly level: string;
  readonly caller: string;
  readonly message: string;
  readonly fields: LogFields;
}

/** Clients always need a certificate; lists of revoked ones come by flags. */
type Tls = Omit<Required<ServerTls>, 'revoked'>;

/** A whole server inside the test, on ports and a directory of its own, with everything it logs at hand. */
export class InProcess {
  readonly directory: string = mkdtempSync(join(tmpdir(), 'kontiki-in-process-'));
  readonly lines: LogLine[] = [];
  readonly #ports: readonly number[];
  readonly #tls: Tls | undefined;
  #server: Server | undefined;

  private constructor(ports: readonly number[], tls: Tls | undefined) {
    this.#ports = ports;
    this.#tls = tls;
  }

  /** @param tls towards clients, who need certificates; absent: plain text */
  static async start(flags: readonly string[] = [], tls?: Tls): Promise<InProcess> {
    const started = await InProcess.create(tls);
    await started.startAgain(flags);
    return started;
  }

  /** Not started. */
  static async create(tls?: Tls): Promise<InProcess> {
    return new InProcess(await freePorts(2), tls);
  }

  get peerPort(): number {
    return this.#ports[1]!;
  }

  /** Rejects with the error that made the running server stop by itself. */
  get failed(): Promise<never> {
    return this.#server!.failed;
  }

  get endpoint(): string {
    return `127.0.0.1:${this.#ports[0]}`;
  }

  /** @param identity where certificates are needed; absent: the tests' own */
  client(identity?: Identity): Client {
    return new Client(this.endpoint, this.#tls && { ...(identity ?? this.#tls.clients), ca: this.#tls.ca });
  }

  /** Starts a new server in place of the stopped server, on the same directory. */
  async startAgain(flags: readonly string[] = []): Promise<void> {
    const [clientPort, peerPort] = this.#ports;
    const client = `${this.#tls === undefined ? 'http' : 'https'}://127.0.0.1:${clientPort}`;
    const peer = `http://127.0.0.1:${peerPort}`;
    const argv = [
      `--data-dir=${join(this.directory, 'data')}`,
      `--listen-client-urls=${client}`,
      `--advertise-client-urls=${client}`,
      `--listen-peer-urls=${peer}`,
      `--initial-advertise-peer-urls=${peer}`,
      `--initial-cluster=default=${peer}`,
      ...this.#tlsFlags(),
      ...flags,
    ];
    const parsed = parseCommandLine(argv, {}, () => '');
    if (parsed.kind !== 'run') throw new Error(JSON.stringify(parsed));
    this.#server = await Server.start(parsed.options, this.#logger());
  }

  async get(path: string): Promise<{ readonly status: number; readonly body: string }> {
    const response = await fetch(`http://${this.endpoint}${path}`);
    return { status: response.status, body: await response.text() };
  }

  async stop(): Promise<void> {
    await this.#server?.stop();
    this.#server = undefined;
  }

  async dispose(): Promise<void> {
    await this.stop();
    rmSync(this.directory, { recursive: true, force: true, maxRetries: 5 });
  }

  /** Writes the files they name. */
  #tlsFlags(): readonly string[] {
    if (this.#tls === undefined) return [];
    const { cert, key, clients } = this.#tls;
    const files = { 'cert-file': cert, 'key-file': key, 'trusted-ca-file': clients.ca };
    const named = Object.entries(files).map(([flag, content]) => {
      const path = join(this.directory, flag);
      writeFileSync(path, content, { mode: 0o600 });
      return `--${flag}=${path}`;
    });
    return [...named, '--client-cert-auth'];
  }

  #logger(): ServerLogger {
    const named = (caller: string): Logger => {
      const at =
        (level: string) =>
        (message: string, fields: LogFields = {}): void => {
          this.lines.push({ level, caller, message, fields });
        };
      return { debug: at('debug'), info: at('info'), warn: at('warn'), error: at('error') };
    };
    return {
      ...named('server'),
      named,
      fatal: () => {},
      flushSync: () => {},
      close: () => Promise.resolve(),
    };
  }
}
