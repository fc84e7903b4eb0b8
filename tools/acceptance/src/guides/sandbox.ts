import { mkdirSync, mkdtempSync, readdirSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePorts, repositoryRoot } from '@kontiki-tools/harness';
import { machinesOf, prepareMachines } from './machines.js';
import type { Programs } from './programs.js';

/** Folders of a usual machine, which the sandbox has too. */
const FOLDERS = [
  'etc/default',
  'etc/systemd/system',
  'mnt',
  'opt',
  'srv',
  'tmp',
  'var/backups',
  'var/lib',
  'var/log',
  'var/tmp',
];
const ABSOLUTE_PATH = /(?<![\w/.})~-])\/(?=(?:etc|mnt|opt|srv|tmp|usr\/share\/kontiki|var)\/)/g;

/** Ports behind a loopback address, and etcd's usual ones wherever they are: 2379, 2380, 12380, 22379 … */
const PORT = /(?<=(?:127\.0\.0\.1|localhost|0\.0\.0\.0|\[::1\]):)\d+|\b\d?23(?:79|80)\b/g;

/**
 * A temporary directory in which a guide is followed. The ports and absolute paths that the guide names are replaced by free ports and by
 * paths in the directory, so that guides run beside each other and beside other servers.
 */
export class Sandbox {
  /** The working directory of the commands. As a checkout, it has the folders `bin`, `ops` and `deploy`. */
  readonly directory: string;
  readonly env: NodeJS.ProcessEnv;
  /** The command line that runs its arguments in the network of the guide; empty if the guide has one machine. */
  readonly enter: readonly string[];
  /** The addresses of the machines in that network. */
  readonly machines: readonly string[];
  readonly #root: string;
  readonly #portOf: ReadonlyMap<string, string>;

  private constructor(
    root: string,
    portOf: ReadonlyMap<string, string>,
    programs: Programs,
    machines: readonly string[],
  ) {
    this.machines = machines;
    this.#root = root;
    this.#portOf = portOf;
    this.directory = join(root, 'operator');
    const bin = join(root, 'bin');
    for (const folder of [this.directory, bin, ...FOLDERS.map((each) => join(root, each))]) {
      mkdirSync(folder, { recursive: true });
    }
    symlinkSync(bin, join(this.directory, 'bin'));
    for (const name of ['ops', 'deploy']) symlinkSync(join(repositoryRoot, name), join(this.directory, name));
    const manual = join(root, 'usr/share/kontiki/manual');
    mkdirSync(manual, { recursive: true });
    symlinkSync(join(repositoryRoot, 'ops'), join(manual, 'ops'));
    // As on a terminal.
    writeFileSync(join(this.directory, '.curlrc'), 'no-progress-meter\n');
    for (const [name, command] of programs) {
      if (command !== undefined) writeFileSync(join(bin, name), this.#launcher(name, command), { mode: 0o755 });
    }
    this.enter = machines.length === 0 ? [] : prepareMachines(root, bin, machines);
    const { PATH } = process.env;
    this.env = { PATH: `${bin}:${PATH}`, HOME: this.directory, TMPDIR: join(root, 'tmp'), LC_ALL: 'C.UTF-8' };
  }

  /** Creates the directory for a guide with this text. */
  static async create(guide: string, programs: Programs): Promise<Sandbox> {
    const printed = [...new Set([...(guide.match(PORT) ?? []), '2379', '2380'])];
    const free = await freePorts(printed.length);
    const root = realpathSync(mkdtempSync(join(tmpdir(), 'kontiki-runbook-')));
    const machines = machinesOf(guide);
    // Machines have a network of their own, in which every port is free.
    const ports = machines.length > 0 ? [] : printed.map((port, i) => [port, String(free[i])] as const);
    return new Sandbox(root, new Map(ports), programs, machines);
  }

  /** Commands of the guide, with the ports and paths of the sandbox. */
  localize(commands: string): string {
    return replaceNumbers(commands, this.#portOf).replace(ABSOLUTE_PATH, `${this.#root}/`);
  }

  /** Output of the sandbox, with the ports and paths of the guide. */
  delocalize(output: string): string {
    const printedOf = new Map([...this.#portOf].map(([printed, free]) => [free, printed]));
    return replaceNumbers(output, printedOf).replaceAll(this.#root, '');
  }

  /** The logs in the working directory, and those of the services on every machine. */
  logs(): readonly string[] {
    const roots = [this.#root, ...this.machines.map((address) => join(this.#root, 'machines', address))];
    return [this.directory, ...roots.map((root) => join(root, 'var/log'))]
      .flatMap((folder) => readdirSync(folder).map((name) => join(folder, name)))
      .filter((file) => file.endsWith('.log'));
  }

  remove(): void {
    rmSync(this.#root, { recursive: true, force: true, maxRetries: 5 });
  }

  /** A script that starts a program with other defaults for some flags: addresses have the ports of the sandbox. */
  #launcher(name: string, command: readonly string[]): string {
    const client = this.localize('http://localhost:2379');
    const peer = this.localize('http://localhost:2380');
    const server = {
      'listen-client-urls': client,
      'advertise-client-urls': client,
      'listen-peer-urls': peer,
      'initial-advertise-peer-urls': peer,
      'initial-cluster': `default=${peer}`,
    };
    // The machine of a test may be busy.
    const patience = { 'dial-timeout': '20s', 'command-timeout': '20s' };
    const ctl = { ...(this.#portOf.size > 0 && { endpoints: this.localize('127.0.0.1:2379') }), ...patience };
    const defaults = { kontikid: server, etcd: server, kontikictl: ctl, etcdctl: ctl }[name] ?? {};
    const prefix = name.endsWith('ctl') ? 'ETCDCTL' : 'ETCD';
    const lines = Object.entries(defaults).map(([flag, value]) => {
      const variable = `${prefix}_${flag.toUpperCase().replaceAll('-', '_')}`;
      // The default of --initial-cluster follows from --name.
      const flags = flag === 'initial-cluster' ? [flag, 'name'] : [flag];
      const isGiven = flags.map((each) => `*" --${each}"[=\\ ]*`).join('|');
      return `case " $* " in ${isGiven}) ;; *) export ${variable}="\${${variable}:-${value}}" ;; esac`;
    });
    // Commands on machines start with an empty environment.
    const cache = process.env['NODE_COMPILE_CACHE'];
    if (cache !== undefined) lines.push(`export NODE_COMPILE_CACHE='${cache}'`);
    return `${['#!/bin/sh', ...lines, `exec ${command.map((part) => `'${part}'`).join(' ')} "$@"`].join('\n')}\n`;
  }
}

function replaceNumbers(text: string, replacements: ReadonlyMap<string, string>): string {
  return text.replace(/\b\d+\b/g, (number) => replacements.get(number) ?? number);
}
