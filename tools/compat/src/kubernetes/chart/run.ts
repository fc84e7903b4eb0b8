import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { UnpackedImage } from '@kontiki-tools/acceptance/image';
import { findHelm } from '@kontiki-tools/harness';

export const CHART_SCENARIOS = [
  'chart-ipv4',
  'chart-ipv6',
  'chart-backup',
  'chart-tls',
  'chart-auth',
  'chart-bitnami',
  'chart-resize',
  'chart-address',
  'chart-shrink',
  'chart-volumes',
  'chart-restore',
  'chart-update',
  'chart-kill-actor',
  'chart-kill-subject',
] as const;
export type ChartScenario = (typeof CHART_SCENARIOS)[number];

/** Nothing that the run sends leaves its network, and all its processes end with the first one. */
const ISOLATION = ['--net', '--pid', '--mount-proc', '--fork', '--kill-child'];

/** @returns undefined if it can */
export function whyChartCannotRun(): string | undefined {
  if (findHelm() === undefined) return 'there is no Helm here: run tools/setup/install-helm.sh';
  return UnpackedImage.isSupported() ? undefined : 'pods without a container engine need Linux and root';
}

interface ChartOptions {
  report(line: string): void;
  /** How many seconds `chart-backup` restores. Default: all. */
  readonly restores: number | undefined;
}

/** Runs `main.ts` in namespaces of its own. @throws Error with the step that has failed */
export async function runChart(scenario: ChartScenario, { report, restores }: ChartOptions): Promise<void> {
  const main = fileURLToPath(new URL('main.ts', import.meta.url));
  const args = [main, scenario, String(restores ?? Number.POSITIVE_INFINITY)];
  const child = spawn('unshare', [...ISOLATION, process.execPath, ...process.execArgv, ...args], {
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  const kill = (): void => void child.kill('SIGKILL');
  process.once('exit', kill);
  createInterface(child.stdout).on('line', report);
  let errors = '';
  child.stderr.setEncoding('utf8').on('data', (text) => {
    errors += text;
  });
  const [code] = await once(child, 'close');
  process.off('exit', kill);
  if (code !== 0) throw new Error(errors.trim());
}
