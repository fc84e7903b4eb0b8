/**
 * The cases in which the rules of recoveries cannot hold. The manual has the same list, with the reasons, in
 * docs/reference/recovery-rules.md.
 */
export const EXCEPTIONS = [
  'All disks of a majority are empty',
  'A member is put back to a copy that its majority depends on',
  'The two sides do not reach each other',
  'Members of an earlier history start while the later one is down, or has several members',
  'Several members are restored one by one, by etcdutl or after an earlier recovery',
  'The clock is behind the revisions',
  'Members that refuse clients meet a restored one that has not served yet',
  'A member is forced while others still run, or start later',
  'A clone starts while its original is down',
] as const;

export type Exception = (typeof EXCEPTIONS)[number];
