import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Ran, type RunOptions, runInProcess } from '../in-process.js';

export const hasOpenssl: boolean = spawnSync('openssl', ['version']).status === 0;
export const CA_EXTENSIONS = 'basicConstraints=critical,CA:TRUE\nkeyUsage=keyCertSign';
const P256 = 'ec -pkeyopt ec_paramgen_curve:P-256';

export interface MakeOptions {
  /** The name of the files of its issuer. Default: it is self-signed. */
  readonly by?: string;
  readonly subject?: string;
  readonly key?: string;
  readonly flags?: string;
}

/** A temporary directory with certificates that OpenSSL makes. In command lines, `@/` stands for it. */
export class Workbench implements Disposable {
  readonly path: string = mkdtempSync(join(tmpdir(), 'kontiki-certificates-'));

  at(name: string): string {
    return join(this.path, name);
  }

  read(...names: readonly string[]): string {
    return names.map((name) => readFileSync(this.at(name), 'latin1')).join('');
  }

  write(name: string, text: string): void {
    writeFileSync(this.at(name), text, { mode: 0o600 });
  }

  openssl(line: string): string {
    return execFileSync('openssl', line.split(' '), { cwd: this.path, encoding: 'utf8', stdio: 'pipe' });
  }

  /** Writes NAME.crt and NAME.key. */
  make(
    name: string,
    extensions: string,
    { by, subject = `/CN=${name}`, key = P256, flags = '-days 3650' }: MakeOptions = {},
  ): void {
    this.write('extensions', extensions);
    this.openssl(`req -newkey ${key} -nodes -subj ${subject} -keyout ${name}.key -out request`);
    const signer = by === undefined ? `-signkey ${name}.key` : `-CA ${by}.crt -CAkey ${by}.key -CAcreateserial`;
    this.openssl(`x509 -req -in request ${signer} ${flags} -extfile extensions -out ${name}.crt`);
  }

  async ctl(line: string, options?: RunOptions): Promise<Ran> {
    const { code, stdout, stderr } = await runInProcess(line.replaceAll('@/', `${this.path}/`).split(' '), options);
    const short = (text: string): string => text.replaceAll(`${this.path}/`, '@/');
    return { code, stdout: short(stdout), stderr: short(stderr) };
  }

  /** The text of every file below a folder. */
  contents(folder: string): Readonly<Record<string, string>> {
    const names = readdirSync(this.at(folder), { recursive: true, encoding: 'utf8' });
    const files = names.filter((name) => statSync(this.at(join(folder, name))).isFile());
    return Object.fromEntries(files.map((name) => [name, this.read(join(folder, name))]));
  }

  [Symbol.dispose](): void {
    rmSync(this.path, { recursive: true, force: true });
  }
}
