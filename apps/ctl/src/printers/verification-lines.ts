import { humanBytes } from '../formats/human-bytes.js';
import type { Verification } from './results.js';

/** The findings, each remedy once behind those that it is for; or one line that says that all is sound. */
export function verificationLines(verification: Verification): readonly string[] {
  const { dataDirectory, findings, format, files, sizeBytes, member } = verification;
  const remedies = [...new Set(findings.map(({ remedy }) => remedy))];
  const lines = remedies.flatMap((remedy) => [
    ...findings
      .filter((finding) => finding.remedy === remedy)
      .map(({ severity, problem }) => `${severity}: ${problem}`),
    `  ${remedy}.`,
  ]);
  if (findings.length === 0 && member !== undefined) {
    const who = `member ${member.id.toString(16)} of cluster ${member.clusterId.toString(16)}`;
    const entries = `applied index ${member.appliedIndex}, last index ${member.lastIndex}`;
    lines.push(`${dataDirectory} is sound: ${files} files, ${humanBytes(sizeBytes)}, ${who}, ${entries}`);
  }
  if (format === 'etcd')
    lines.push("etcd's database has no checksums: its structure was checked, not its keys and values");
  return lines;
}
