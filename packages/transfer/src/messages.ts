/** Everything that an import says, by an id under which the console translates it. `{name}` is replaced by a value. */
export const MESSAGES = {
  'transfer.alias':
    'line {line}: the anchor {name} is not defined before this alias; put a text that begins with * in quotes',
  'transfer.base64': 'line {line}: this is not valid base64',
  'transfer.deep': 'line {line}: more than {max} maps and lists are nested; write the value as a text',
  'transfer.duplicate': 'line {line}: the key {key} has another value in line {first}; remove one of them',
  'transfer.empty': 'the file is empty',
  'transfer.emptyKey': 'line {line}: a key must not be empty',
  'transfer.encoding': 'line {line}: the file is neither UTF-8 nor UTF-16; save it as UTF-8',
  'transfer.escapes':
    'line {line}: the backslashes of {key} can be part of the name, or escapes of an earlier export; choose the format plain or escaped',
  'transfer.expanded': 'the file has too many values, or its aliases and nested names repeat too much; split it',
  'transfer.field': 'line {line}: the field {name} is not known here, and would be lost; remove it',
  'transfer.fileSize': 'the file has more than {max} bytes; split it, or copy a whole cluster with a snapshot',
  'transfer.json': 'line {line}, column {column}: this is not valid JSON; expected {expected}',
  'transfer.jsonEnd': 'line {line}: the file ends in the middle of its JSON; is it complete?',
  'transfer.jsonString':
    'line {line}, column {column}: this text is not valid JSON; close it in its line, and write a backslash as \\\\ and a tab as \\t',
  'transfer.keyCount': 'the file has more than {max} keys; split it, or copy a whole cluster with a snapshot',
  'transfer.keysOnly':
    'no key has a value, as after get --keys-only; to write empty values nevertheless, choose the format etcd',
  'transfer.listValues': 'the values can be text or base64; choose the format plain for text, or consul for base64',
  'transfer.noBreakSpace':
    'line {line}: YAML does not take a no-break space for a space; replace it, or put the text in quotes',
  'transfer.quota':
    'the import needs {bytes} bytes, and {free} are left of the quota; compact, or raise --quota-backend-bytes',
  'transfer.shape': 'line {line}: expected {expected}',
  'transfer.surrogate':
    'line {line}: a text has half of a surrogate pair, which UTF-8 cannot store; write bytes in base64',
  'transfer.tag': 'line {line}: the tag {name} is not known; put the value in quotes',
  'transfer.valueSize':
    'line {line}: writing {key} takes {bytes} bytes, and a request may have {max}; shorten it, or raise --max-request-bytes',
  'transfer.version': 'the file is an export of version {version}; import it with a later release',
  'transfer.yaml': 'line {line}: this is not valid YAML: {reason}',
  'transfer.yamlSize': 'a file in YAML may have {max} bytes; split it, or convert it to JSON',
  'transfer.note.base64': 'Maps with base64 as their only name are written as the bytes they encode: {count}',
  'transfer.note.flags': 'Keys with flags of Consul are written without them: {count}',
  'transfer.note.json': 'Lists and empty maps are written as JSON, each in one key: {count}',
  'transfer.note.lease': 'Keys that had a lease do not get it, so new ones never expire: {count}',
  'transfer.note.null': 'Nulls are written as empty values: {count}',
  'transfer.note.partial': 'The file is the first part of a longer range: it was read with a limit.',
} as const;

export type MessageId = keyof typeof MESSAGES;
export type MessageValues = Readonly<Record<string, string | number>>;

/** The message in English. */
export function messageText(id: MessageId, values: MessageValues): string {
  return MESSAGES[id].replace(/\{(\w+)\}/g, (_, name: string) => String(values[name]));
}

/** Why a file is not imported. Nothing has been written. */
export class TransferError extends Error {
  override readonly name = 'TransferError';
  readonly code: MessageId;
  readonly values: MessageValues;

  constructor(code: MessageId, values: MessageValues = {}) {
    super(messageText(code, values));
    this.code = code;
    this.values = values;
  }
}
