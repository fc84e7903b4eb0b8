import { describe, expect, it } from 'vitest';
import { incompatibilityOf } from './compatibility.js';

const own = { major: 3, minor: 7 };
const joining = (clusterVersions: readonly string[], isDowngrading = false): string | undefined =>
  incompatibilityOf({ clusterVersions, isDowngrading }, own);

describe('a server of version 3.7 and a running cluster', () => {
  it.each(['3.0.0', '3.5.0', '3.6.0', '3.7.0'])('at %s: can join', (version) => {
    expect(joining([version, version])).toBeUndefined();
  });

  it.each(['3.8.0', '3.10.0', '4.0.0'])('at %s: cannot join', (version) => {
    expect(joining(['3.7.0', version])).toContain(`at ${version}, newer than this program`);
  });

  it('requires one member that knows the cluster version', () => {
    expect(joining(['not_decided', '3.7.0'])).toBeUndefined();
    expect(joining(['not_decided'])).toContain('no member');
    expect(joining([])).toContain('no member');
  });

  it('during a downgrade only servers of the target version can join', () => {
    expect(joining(['3.8.0'], true)).toBeUndefined();
    expect(joining(['3.7.0'], true)).toBeUndefined();
    expect(joining(['3.9.0'], true)).toContain('newer');
    expect(joining(['3.6.0'], true)).toContain('downgraded to 3.6.0, older than this program');
  });
});
