import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

const read = (path: string): string => readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8');

/** Earlier minor versions ignore `minReadySeconds` when they update a StatefulSet with parallel pods. */
const FIRST_THAT_WAITS = 34;

it('the manual describes rolling updates for every Kubernetes version that the chart accepts', () => {
  const oldest = Number(/^kubeVersion: ">=1\.(\d+)\./m.exec(read('deploy/helm/kontiki/Chart.yaml'))![1]);
  const section = /^## Rolling updates$(.*?)^##/ms.exec(read('docs/guides/helm.md'))![1]!;
  const rows = [...section.matchAll(/^\| 1\.(\d+) (?:to 1\.(\d+)|and later) \|(.*)/gm)];
  for (let minor = oldest; minor <= Math.max(oldest, FIRST_THAT_WAITS); minor++) {
    const statements = rows
      .filter(([, first, last]) => Number(first) <= minor && minor <= Number(last ?? minor))
      .map(([, , , text]) => text);
    const behaviour = minor < FIRST_THAT_WAITS ? 'ignores `minReadySeconds`' : 'waits for `minReadySeconds`';
    expect(statements, `Kubernetes 1.${minor}`).toEqual([expect.stringContaining(behaviour)]);
  }
});
