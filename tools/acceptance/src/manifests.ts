import { spawnSync } from 'node:child_process';
import { findHelm, repositoryRoot } from '@kontiki-tools/harness';
import { parseAllDocuments } from 'yaml';
import { findProgram, MANIFEST_CHECKERS } from './programs.js';

/** A Kubernetes object. */
export interface KubernetesObject {
  readonly kind: string;
  readonly metadata: { readonly name: string; readonly annotations?: Readonly<Record<string, string>> };
  // biome-ignore lint/suspicious/noExplicitAny: each kind has other fields, which the checker has verified.
  readonly spec?: any;
}

const checker = findProgram('check-manifests', MANIFEST_CHECKERS);

const helm = findHelm();
if (helm === undefined) console.warn('skipped: there is no helm here (tools/setup/install-helm.sh brings it)');

export const canCheckManifests = checker !== undefined;
export const hasHelm = helm !== undefined;

const CHART = 'deploy/helm/kontiki';

/**
 * Renders and lints the chart with Helm. The checker, if it is installed, validates the objects.
 * @throws Error if Helm rejects the values, or Kubernetes would reject an object
 */
export function renderChart(values: object | string = {}): readonly KubernetesObject[] {
  const input = typeof values === 'string' ? values : JSON.stringify(values);
  const manifests = runHelm(['template', 'kontiki', CHART], input);
  runHelm(['lint', '--strict', CHART], input);
  return canCheckManifests
    ? (check('objects', '-', manifests) as readonly KubernetesObject[])
    : parseObjects(manifests);
}

/** @param values  as YAML @throws Error if Helm or the chart rejects them */
export function helmTemplate(values: string, ...flags: readonly string[]): readonly KubernetesObject[] {
  return helmTemplateOf('kontiki', values, ...flags);
}

/** As {@link helmTemplate}, for a release of another name. */
export function helmTemplateOf(
  release: string,
  values: string,
  ...flags: readonly string[]
): readonly KubernetesObject[] {
  return parseObjects(runHelm(['template', release, CHART, ...flags], values));
}

function runHelm(command: readonly string[], values: string): string {
  const args = [...command, '--namespace=default', '--values=-'];
  const { status, stdout, stderr } = spawnSync(helm!, args, { input: values, encoding: 'utf8', cwd: repositoryRoot });
  if (status !== 0) throw new Error(stdout + stderr);
  return stdout;
}

function parseObjects(manifests: string): readonly KubernetesObject[] {
  return parseAllDocuments(manifests).flatMap((document) => document.toJS() ?? []);
}

/**
 * Checks a file with the code of the program that reads it; see `manifests/main.go`.
 * @returns the content as that program understands it
 */
export function check(kind: 'objects' | 'compose' | 'dockerfile', path: string, input = ''): unknown {
  const { status, stdout, stderr } = spawnSync(checker!, [kind, path], {
    input,
    encoding: 'utf8',
    cwd: repositoryRoot,
  });
  if (status !== 0) throw new Error(stderr);
  return JSON.parse(stdout);
}
