import { findEtcdctl } from '@kontiki-tools/harness';
import type { Figure } from '../figure.js';
import type { Load } from '../load.js';
import { kontikictl, timeProgram } from '../programs.js';
import { spread } from '../spread.js';
import { fillGigabytes, LARGE_PREFIX, largeKey } from './large-keys.js';

const GIGABYTES = 0.2;
const FORMATS = ['-w=simple', '--hex', '-w=json', '-w=fields', '-w=protobuf'];
const TOOLS = ['kontikictl', 'etcdctl'] as const;
const STARTS = 9;

const figureOf = (name: string, unit: string): Figure => ({ name, title: name, unit, better: 'less' });

/** The two tools take turns at one server, so that only they differ. */
export const ctlGet: Load = {
  name: 'ctl-get',
  title: 'get of binary values from one server',
  onlyOnKontiki: true,
  figures: [
    { name: 'gigabytes', title: 'values of 4 KB', unit: 'GB', better: 'more' },
    ...FORMATS.flatMap((format) => TOOLS.map((tool) => figureOf(`${tool} ${format}`, 's'))),
    ...TOOLS.map((tool) => figureOf(`${tool}, one key`, 'ms')),
    figureOf('node -e 0', 'ms'),
  ],
  async prepare({ server, shape }) {
    const { gigabytes = GIGABYTES } = shape;
    const programs = { kontikictl: kontikictl(server.contestant), etcdctl: [findEtcdctl()!] };
    const get = (tool: (typeof TOOLS)[number], ...args: readonly string[]): Promise<number> =>
      timeProgram([...programs[tool], `--endpoints=${server.endpoint}`, '--command-timeout=600s', 'get', ...args]);
    await fillGigabytes(server.client, gigabytes);
    // The first reader would find the server cold.
    await get('etcdctl', '--prefix', LARGE_PREFIX);
    return {
      async run() {
        const samples: Record<string, number[]> = { gigabytes: [gigabytes] };
        const add = (name: string, value: number): number => (samples[name] ??= []).push(value);
        for (const format of FORMATS) {
          for (const tool of TOOLS) add(`${tool} ${format}`, await get(tool, '--prefix', LARGE_PREFIX, format));
        }
        for (let i = 0; i < STARTS; i++) {
          for (const tool of TOOLS) add(`${tool}, one key`, 1e3 * (await get(tool, String(largeKey(0)))));
          add('node -e 0', 1e3 * (await timeProgram([programs.kontikictl[0]!, '-e', '0'])));
        }
        return {
          figures: Object.fromEntries(Object.entries(samples).map(([name, all]) => [name, spread(all).median])),
        };
      },
    };
  },
};
