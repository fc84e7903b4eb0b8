/** Why an action on many keys is refused before its first write. A part of `MESSAGES`. */
export const ACTION_MESSAGES = {
  'transfer.action.exists': '{key} exists already; choose another name, or delete that key first',
  'transfer.action.forbidden': 'your user may not write {key}; root can grant the permission',
  'transfer.action.intoItself': 'so many keys cannot be put into their own folder; move them to another folder first',
  'transfer.action.noName': 'a key needs a name; choose another one',
  'transfer.action.none': 'these keys do not exist any more',
  'transfer.action.quota':
    'the keys need {bytes} bytes, and {free} are left of the quota; compact, or raise --quota-backend-bytes',
  'transfer.action.same': 'the new name is the old one; choose another name',
  'transfer.action.tooLarge': '{key} does not fit into a transaction; raise --max-request-bytes or --max-txn-ops',
  'transfer.action.tooMany': 'these are more than {count} keys or {size} MiB; take one folder after the other',
} as const;
