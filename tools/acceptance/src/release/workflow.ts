import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync } from 'node:fs';
import { basename, delimiter, dirname, join } from 'node:path';
import { nodeBinary } from '@kontiki-tools/harness';
import { parse } from 'yaml';
import { REPOSITORY } from '../registry.js';

interface Step {
  readonly uses?: string;
  readonly with?: Readonly<Record<string, string | number>>;
  readonly run?: string;
  readonly env?: Readonly<Record<string, string>>;
}

type JobName = 'pack' | 'executables' | 'publish' | 'github-release';

/** Of a job's matrix, only this machine's architecture runs. */
export const ARCHITECTURE: string = process.arch === 'x64' ? 'amd64' : process.arch;

export interface JobOptions {
  /** That of the machine. */
  readonly env: NodeJS.ProcessEnv;
}

/** Runs a command with bash. @returns what it prints @throws Error with that if it fails */
export function shell(command: string, cwd: string, env: NodeJS.ProcessEnv): string {
  const options = { cwd, env, encoding: 'utf8', maxBuffer: 2 ** 30 } as const;
  const { status, stdout } = spawnSync('bash', ['-ec', `exec 2>&1\n${command}`], options);
  if (status !== 0) throw new Error(`${command}\n${stdout.slice(-4000)}`);
  return stdout;
}

/** The run of the release workflow for one tag. Its commands are run as they are, and its actions are imitated. */
export class WorkflowRun {
  readonly #repository: string;
  readonly #tag: string;
  readonly #folder: string;

  /** @param parent  a folder for the work of its jobs, which the caller removes */
  constructor(repository: string, tag: string, parent: string) {
    this.#repository = repository;
    this.#tag = tag;
    this.#folder = mkdtempSync(join(parent, 'run-'));
  }

  /** Runs a job in an empty folder. @returns what its commands print @throws Error with that if one fails */
  job(name: JobName, { env: machine }: JobOptions): string {
    const workflow = readFileSync(join(this.#repository, '.github', 'workflows', 'release.yml'), 'utf8');
    const { jobs } = parse(workflow.replace(/\$\{\{ matrix\.arch \}\}/g, ARCHITECTURE));
    const workspace = mkdtempSync(join(this.#folder, `${name}-`));
    const env = { ...machine, ...REPOSITORY, CI: 'true', GITHUB_REF_NAME: this.#tag };
    let printed = '';
    for (const step of jobs[name].steps as readonly Step[]) {
      if (step.run === undefined) this.#imitate(step, workspace, env);
      else printed += shell(step.run, workspace, { ...env, ...step.env });
    }
    return printed;
  }

  /** @param env  is changed, for the steps that follow */
  #imitate({ uses = '', with: inputs = {} }: Step, workspace: string, env: NodeJS.ProcessEnv): void {
    const artifact = join(this.#folder, 'artifacts', String(inputs['name']));
    const path = join(workspace, String(inputs['path']));
    switch (uses.split('@')[0]) {
      case 'actions/checkout':
        shell(`git clone --quiet --branch '${this.#tag}' '${this.#repository}' .`, workspace, env);
        if (inputs['sparse-checkout']) shell(`git sparse-checkout set '${inputs['sparse-checkout']}'`, workspace, env);
        return;
      case 'actions/setup-node':
        env['PATH'] = `${dirname(nodeBinary(String(inputs['node-version'])).path)}${delimiter}${env['PATH']}`;
        return;
      case 'actions/upload-artifact':
        mkdirSync(artifact, { recursive: true });
        for (const file of readdirSync(dirname(path))) {
          if (file.endsWith(basename(path).replace(/^\*/, ''))) cpSync(join(dirname(path), file), join(artifact, file));
        }
        return;
      case 'actions/download-artifact':
        if (inputs['pattern'] === undefined) cpSync(artifact, path, { recursive: true });
        else shell(`mkdir -p '${path}' && cp -R ${inputs['pattern']} '${path}'`, dirname(artifact), env);
        return;
      default:
        throw new Error(`the rehearsal does not know the action ${uses}: add it here`);
    }
  }
}
