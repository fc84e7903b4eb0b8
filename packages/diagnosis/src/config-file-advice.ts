import type { RunningMember } from './clusters.js';
import type { Finding, Step } from './finding.js';

/** The server settings in remedies that the settings.yml of a cluster folder accepts. */
const SHARED_SETTINGS: readonly string[] = [
  ...['auto-compaction-retention', 'quota-backend-bytes', 'audit-log-max-bytes'],
  ...['heartbeat-interval', 'election-timeout'],
];
/** The other server settings in remedies. A flag that is in neither list is left as it is. */
const OWN_SETTINGS: readonly string[] = [
  ...['initial-cluster', 'initial-cluster-state', 'initial-cluster-token', 'force-new-cluster'],
  ...['listen-client-urls', 'advertise-client-urls', 'listen-peer-urls', 'initial-advertise-peer-urls'],
  ...['cert-file', 'key-file', 'peer-cert-file', 'peer-key-file', 'peer-trusted-ca-file', 'peer-auto-tls'],
];
/** A server setting as a flag, with its value. */
const SERVER_FLAG = new RegExp(
  String.raw`(?<=\s|^)--(${[...SHARED_SETTINGS, ...OWN_SETTINGS].join('|')})(?![\w-])(?:=(\S*[^\s.,]))?`,
  'g',
);
const IGNORES_FLAGS = 'A member with a configuration file ignores flags and variables';
const FOLDER_HINT =
  'With a cluster folder, set it in settings.yml instead, and run `kontikictl cluster deploy` (or `kontikictl cluster configure`, if you copy the files yourself)';
const PRINTED_SETTINGS = 'with the settings that this prints';

/** Words a remedy for members with a configuration file, which ignore flags and variables. */
export function forConfigFiles(finding: Finding, running: readonly RunningMember[]): Finding {
  // etcd's file has other keys than its flags.
  const withFile = running.filter(({ server }) => server.configFile !== undefined && server.kontikiVersion);
  if (withFile.length === 0) return finding;
  const files = withFile.map(({ label, server }) => `${label}: ${server.configFile}`).join(', ');
  const sharedHint = `${IGNORES_FLAGS}, so set this there, as "name: value" (${files}). ${FOLDER_HINT}`;
  // Such a step may be about a member that does not run, whose file is unknown.
  const ownHint = `${IGNORES_FLAGS}, and takes these settings from its own file, as "name: value"`;
  // It is unknown how a member that has never run will be configured.
  const keepsFlags = withFile.length < running.length || finding.rule === 'member-unstarted';
  const reword = (step: Step): Step => {
    // Text in backticks is a command.
    const parts = step.text.split('`').map((part, i) => (i % 2 === 0 ? part.replace(SERVER_FLAG, asKey) : part));
    const text = parts.join('`');
    if (text === step.text && !text.includes(PRINTED_SETTINGS)) return step;
    const hint = SHARED_SETTINGS.some((name) => step.text.includes(`--${name}`)) ? sharedHint : ownHint;
    return { ...step, text: `${keepsFlags ? step.text : text}. ${hint}` };
  };
  return { ...finding, remedy: finding.remedy.map(reword) };
}

function asKey(_flag: string, name: string, value: string | undefined): string {
  if (name === 'force-new-cluster') return `"${name}: true"`;
  return value === undefined ? name : `"${name}: ${value}"`;
}
