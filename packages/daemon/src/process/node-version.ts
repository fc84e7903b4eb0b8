/** As `engines` of the manifests. A package manager only warns about that. */
export const OLDEST_NODE = '26.15';

/** @returns why the programs refuse this version of Node, or `undefined` if they run on it */
export function nodeVersionProblem(version: string = process.versions.node): string | undefined {
  const [major = 0, minor = 0] = version.split('.').map(Number);
  const [oldestMajor = 0, oldestMinor = 0] = OLDEST_NODE.split('.').map(Number);
  if (major > oldestMajor || (major === oldestMajor && minor >= oldestMinor)) return undefined;
  return `Kontiki needs Node ${OLDEST_NODE} or newer, and this is ${version}. Install a newer Node; nothing was changed`;
}

/** Ends a program that has not done anything yet, if its Node is too old. */
export function exitOnOldNode(): void {
  const problem = nodeVersionProblem();
  if (problem === undefined) return;
  process.stderr.write(`Error: ${problem}\n`);
  process.exit(1);
}
