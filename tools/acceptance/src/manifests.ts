import { spawnSync } from 'node:child_process';
import { repositoryRoot } from '@kontiki-tools/harness';
import { findProgram, MANIFEST_CHECKERS } from './programs.js';

/** A Kubernetes object. */
export interface KubernetesObject {
  readonly kind: string;
  // biome-ignore lint/suspicious/noExplicitAny: each kind has other fields, which the checker has verified.
  readonly spec?: any;
}

const checker = findProgram('check-manifests', MANIFEST_CHECKERS);

export const canCheckManifests = checker !== undefined;

/** Renders the chart. @throws Error if Helm rejects the values, or Kubernetes would reject an object */
export function renderChart(values: object | string = {}): readonly KubernetesObject[] {
  const input = typeof values === 'string' ? values : JSON.stringify(values);
  return check('chart', 'deploy/helm/kontiki', input) as readonly KubernetesObject[];
}

/**
 * Checks a file with the code of the program that reads it; see `manifests/main.go`.
 * @returns the content as that program understands it
 */
export function check(kind: 'chart' | 'compose' | 'dockerfile', path: string, input = ''): unknown {
  const { status, stdout, stderr } = spawnSync(checker!, [kind, path], {
    input,
    encoding: 'utf8',
    cwd: repositoryRoot,
  });
  if (status !== 0) throw new Error(stderr);
  return JSON.parse(stdout);
}
