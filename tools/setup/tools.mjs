// The specialist tools that `npm run tool` offers.

/** @typedef {{ name: string, summary: string, stage: string, command: readonly string[] }} Tool */

/**
 * A tool that is a script of a workspace package. The script has the last part of the tool's name.
 *
 * @param {string} name
 * @param {string} folder  of the package
 * @param {string} summary
 * @param {string} [stage]  what setup.mjs installs and builds first
 * @returns {Tool}
 */
function script(name, folder, summary, stage = 'built') {
  return { name, summary, stage, command: ['pnpm', '-sC', folder, 'run', name.replace(/.*:/, '')] };
}

/**
 * @param {string} name
 * @param {readonly string[]} command
 * @param {string} summary
 * @returns {Tool}
 */
function program(name, command, summary) {
  return { name, summary, stage: 'installed', command };
}

/** @type {Readonly<Record<string, readonly Tool[]>>} */
export const TOOLS = {
  Compatibility: [
    script('difftest', 'tools/compat', 'compare with a real etcd on random histories'),
    script('kubernetes', 'tools/compat', "run a control plane, Kubernetes' storage tests and the Helm chart"),
    script('acceptance:matrix', 'tools/acceptance', 'use the packages with each Node and package manager', 'all'),
  ],
  Faults: [
    script('nemesis', 'tools/nemesis', 'inject faults into real servers under load; --help lists the scenarios'),
    script('fuzz', 'tools/fuzz', 'feed damaged input to the parsers', 'installed'),
  ],
  Build: [
    script('generate', 'packages/proto', 'generate the code for the .proto files', 'installed'),
    program('turbo', ['turbo', 'run'], 'run tasks of single packages'),
    script('executable', 'tools/build', 'build kontikid and kontikictl as executables that contain Node'),
    script('sbom', 'tools/build', 'print a software bill of materials', 'installed'),
  ],
  Releases: [
    script('release:rehearse', 'tools/acceptance', 'run the release workflow against a local registry', 'installed'),
    program('release:version', ['node', 'tools/compat/src/releases/set-version.mjs'], 'set the next version'),
    script('release:package', 'tools/build', 'make the archive and the Debian package; see --build', 'installed'),
    script('release:record', 'tools/compat', 'record the data of a release'),
  ],
};
