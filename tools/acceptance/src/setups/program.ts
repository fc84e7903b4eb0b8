import { freePorts } from '@kontiki-tools/harness';
import { SCENARIOS } from './scenarios.js';

/** LevelDB is a native addon, which no bundle can contain. */
const STORES = {
  disk: `import { Level } from 'level';`,
  memory: `import { MemoryLevel } from 'memory-level'; function Level() { return new MemoryLevel(); }`,
};

/**
 * The beginning of an ES module that defines `names` and `runScenario(name, advance)`. That function appends the name
 * to the file `passed` if the scenario succeeds. `advance(ms)` advances fake timers, and is omitted with real ones.
 */
export async function scenarioProgram(store: keyof typeof STORES): Promise<string> {
  const entries = Object.entries(SCENARIOS);
  const addresses = (await freePorts(3 * entries.length)).map((port) => `127.0.0.1:${port}`);
  const scenarios = entries.map(([name, { body, needsTicks = false }]) => {
    const peers = JSON.stringify({ 1: addresses.pop(), 2: addresses.pop(), 3: addresses.pop() });
    return `'${name}': { needsTicks: ${needsTicks}, peers: ${peers}, async run({ directory, peers, pass }) {${body}} }`;
  });
  return `
    import assert from 'node:assert/strict';
    import { appendFileSync, mkdtempSync } from 'node:fs';
    import { nodeFileSystem as fileSystem, systemClock as clock } from '@kontiki/std/node';
    ${STORES[store]}
    ${entries.map(([, { imports }]) => imports).join('\n')}
    const scenarios = { ${scenarios.join(',\n')} };
    const names = Object.keys(scenarios);
    const realTimeout = setTimeout;
    const sleep = (ms) => new Promise((resolve) => realTimeout(resolve, ms));
    async function runScenario(name, advance) {
      const { run, peers, needsTicks } = scenarios[name];
      let isSettled = false;
      const settle = () => { isSettled = true; };
      const result = run({ directory: mkdtempSync('data-'), peers, pass: advance ?? sleep });
      result.then(settle, settle);
      while (advance && needsTicks && !isSettled) await Promise.all([advance(10), sleep(5)]);
      await result;
      appendFileSync('passed', name + '\\n');
    }
  `;
}
