import type { RunningMember } from './clusters.js';
import type { Finding, Step } from './finding.js';

/** A flag of the server, with its value. The excluded ones are those of `kontikictl`. */
const SERVER_FLAG =
  /(?<=\s|^)--(?!(?:cacert|cert|key|user|password|endpoints|command-timeout)(?![\w-]))([a-z][a-z-]+)(?:=(\S*[^\s.,]))?/g;
const PRINTED_SETTINGS = 'with the settings that this prints';

/** Words a remedy for members with a configuration file, which ignore flags and variables. */
export function forConfigFiles(finding: Finding, running: readonly RunningMember[]): Finding {
  // etcd's file has other keys than its flags.
  const withFile = running.filter(({ server }) => server.configFile !== undefined && server.kontikiVersion);
  if (withFile.length === 0) return finding;
  const files = withFile.map(({ label, server }) => `${label}: ${server.configFile}`).join(', ');
  const hint = `A member with a configuration file ignores flags and variables, so set this there, as "name: value" (${files})`;
  // It is unknown how a member that has never run will be configured.
  const keepsFlags = withFile.length < running.length || finding.rule === 'member-unstarted';
  const reword = (step: Step): Step => {
    // Text in backticks is a command.
    const parts = step.text.split('`').map((part, i) => (i % 2 === 0 ? part.replace(SERVER_FLAG, asKey) : part));
    const text = parts.join('`');
    if (text === step.text && !text.includes(PRINTED_SETTINGS)) return step;
    return { ...step, text: `${keepsFlags ? step.text : text}. ${hint}` };
  };
  return { ...finding, remedy: finding.remedy.map(reword) };
}

function asKey(_flag: string, name: string, value: string | undefined): string {
  if (name === 'force-new-cluster') return `"${name}: true"`;
  return value === undefined ? name : `"${name}: ${value}"`;
}
