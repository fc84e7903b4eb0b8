/** Everything that an import says, by an id under which the console translates it. `{name}` is replaced by a value. */
export const MESSAGES = {
  'transfer.action.exists': '{key} exists already; choose another name, or delete that key first',
  'transfer.action.forbidden': 'your user may not write {key}; root can grant the permission',
  'transfer.action.intoItself': 'so many keys cannot be put into their own folder; move them to another folder first',
  'transfer.action.lease':
    '{key} has the lease {lease}, which also has keys that your user may not write; leave this key out, or ask root for the permission',
  'transfer.action.noName': 'a key needs a name; choose another one',
  'transfer.action.none': 'these keys do not exist any more',
  'transfer.action.quota':
    'the keys need {bytes} bytes, and {free} are left of the quota; compact, or raise --quota-backend-bytes',
  'transfer.action.same': 'the new name is the old one; choose another name',
  'transfer.action.tooLarge': '{key} does not fit into a transaction; raise --max-request-bytes or --max-txn-ops',
  'transfer.action.tooMany': 'these are more than {count} keys or {size} MiB; take one folder after the other',
  'transfer.alias':
    'line {line}: the anchor {name} is not defined before this alias; put a text that begins with * in quotes',
  'transfer.ambiguous':
    'line {line}: the file can be in several formats, which read it differently: {formats}; choose the format',
  'transfer.base64': 'line {line}: this is not valid base64',
  'transfer.csv.cells':
    'line {line}: the cells do not match the header; give each row a key and a value, and put a text with {delimiter} in quotes',
  'transfer.csv.comment':
    'line {line}: CSV has no comments; remove the line, or put a key that begins with # in quotes',
  'transfer.csv.header':
    'none of the first {max} lines names the columns key and value; put the header key,value in line 1',
  'transfer.csv.quote': 'line {line}: text follows a closing quote; remove it, or write a quote between quotes as ""',
  'transfer.csv.spaces':
    'line {line}: in CSV the spaces around a cell belong to it; remove them, or put the text in quotes',
  'transfer.csv.twice': 'line {line}: the header, or a column of it, is there twice; remove one of them',
  'transfer.cut':
    'line {line}: a # or ; ends the value, but may be meant as part of it; put the value in quotes (backticks for ini-go), or to drop the rest, choose the format {format}',
  'transfer.deep': 'line {line}: more than {max} maps and lists are nested; write the value as a text',
  'transfer.dense':
    'line {line}: so many short values and signs would take too much memory as YAML; convert the file to JSON',
  'transfer.duplicate': 'line {line}: the key {key} has another value in line {first}; remove one of them',
  'transfer.empty': 'the file is empty',
  'transfer.emptyKey': 'line {line}: a key must not be empty',
  'transfer.encoding':
    'line {line}: the file is neither UTF-8 nor UTF-16; save it as UTF-8, for example with iconv -f ITS-ENCODING -t UTF-8',
  'transfer.nul':
    'line {line}: the file contains a NUL character; remove it. If this is UTF-16 without a byte-order mark, convert it with iconv -f UTF-16LE -t UTF-8, or -f UTF-16BE if it begins with NUL',
  'transfer.env.hash':
    'line {line}: some programs end a value at #, and others do not; put the value in quotes, or a space before a comment',
  'transfer.env.quote':
    'line {line}: text follows the quote that ends the value in line {last}; put the value in double quotes, and a backslash before each double quote in it',
  'transfer.escapes':
    'line {line}: the backslashes of {key} can be part of the name, or escapes of an earlier export; choose the format plain or escaped',
  'transfer.expanded': 'the file has too many values, or its aliases and nested names repeat too much; split it',
  'transfer.export.folder':
    'the key {key} has a value and keys below it, which nested {format} cannot hold; choose the format kontiki',
  'transfer.export.key': '{format} cannot hold the key {key}; choose the format kontiki',
  'transfer.export.prefix': 'nothing is left of the key {key} without the prefix; export the keys with their prefix',
  'transfer.export.size':
    'the keys are more than an import takes in {format}; export a longer prefix, or choose the format kontiki',
  'transfer.export.value':
    '{format} cannot hold the value of {key}: it is binary, or has a carriage return or quotes that cannot be escaped; choose the format json',
  'transfer.export.variable':
    'the key {key} is no name of a variable, which has only letters, digits and _; leave out the prefix, or choose the format json',
  'transfer.field': 'line {line}: the field {name} is not known here, and would be lost; remove it',
  'transfer.fileSize': 'the file has more than {max} bytes; split it, or copy a whole cluster with a snapshot',
  'transfer.infinite': 'line {line}: a list is stored as JSON, which has no number {text}; put it in quotes',
  'transfer.ini.dialect':
    'line {line}: INI dialects disagree about this line; choose the format with the dialect of the program that reads the file: {formats}',
  'transfer.invisible':
    'line {line}: the invisible character {character} is not a space in this format; remove it, or type a space',
  'transfer.json': 'line {line}, column {column}: this is not valid JSON; expected {expected}',
  'transfer.jsonEnd': 'line {line}: the file ends in the middle of its JSON; is it complete?',
  'transfer.jsonString':
    'line {line}, column {column}: this text is not valid JSON; close it in its line, and write a backslash as \\\\ and a tab as \\t',
  'transfer.keyCount': 'the file has more than {max} keys; split it, or copy a whole cluster with a snapshot',
  'transfer.keysOnly':
    'no key has a value, as after get --keys-only; to write empty values nevertheless, choose the format etcd',
  'transfer.leased':
    'line {line}: {key} had a lease, as locks and sessions do, and would never expire after an import (such keys: {count}); choose whether they are left out',
  'transfer.lines': 'a file in {format} may have {max} lines; split it, or convert it to JSON',
  'transfer.listValues': 'the values can be text or base64; choose the format plain for text, or consul for base64',
  'transfer.noBreakSpace':
    'line {line}: YAML does not take a no-break space for a space; replace it, or put the text in quotes',
  'transfer.number': 'line {line}: a value without quotes may have {max} characters; put it in quotes',
  'transfer.openQuote': 'line {line}: a quote is not closed; add the closing one, or see whether the file is complete',
  'transfer.parts': 'the file has more than {max} names, values and signs; split it, or convert it to JSON',
  'transfer.path':
    'line {line}: the backslashes of a Windows path are read as escapes; write / or \\\\ instead (in .env, use single quotes), or to keep the escapes, choose the format {format}',
  'transfer.prefix':
    'line {line}: the key {key} does not begin with {prefix}; correct the prefix that is removed, or remove the key',
  'transfer.profile':
    'line {line}: Spring applies this part of the file only under a condition; choose the profile with one or more of these names: {choices}',
  'transfer.profile.format': 'a file in {format} has no profiles; leave the profile out',
  'transfer.properties.escape': 'line {line}: \\u needs four hexadecimal digits; write a backslash as \\\\',
  'transfer.prefixQuota':
    'the keys would exceed the quota of {prefix} ({flag} {limit}); delete keys there, or have root raise {flag} to at least {needed} with kontikictl quota set',
  'transfer.quota':
    'the import needs {bytes} bytes, and {free} are left of the quota; compact, or raise --quota-backend-bytes',
  'transfer.shape': 'line {line}: expected {expected}',
  'transfer.surrogate':
    'line {line}: a text has half of a surrogate pair, which UTF-8 cannot store; write bytes in base64',
  'transfer.tag': 'line {line}: the tag {name} is not known; put the value in quotes',
  'transfer.textSize': 'a file in {format} may have {max} bytes; split it, or convert it to JSON',
  'transfer.toml': 'line {line}: this is not valid TOML: {reason}; correct it, or choose the format of the file',
  'transfer.history.ended': 'the server has ended the watch before the list of changes was complete; try again',
  'transfer.history.unproven':
    'this version of etcd can prove a list of changes complete only to a user who may read all keys; use such a user, or upgrade to etcd 3.4.31, 3.5.13 or later',
  'transfer.undo.compacted': 'a compaction has removed the earlier values; restore them from a backup or a snapshot',
  'transfer.undo.future': 'revision {revision} does not exist yet; the cluster is at revision {current}',
  'transfer.undo.tooMany':
    'more than {count} keys or {size} MiB cannot be undone at once; undo the change in the history of each subfolder',
  'transfer.undo.unknown':
    'a response was lost, so it is not known which changes were those of this action; undo them in the history of the folder',
  'transfer.unnamed':
    'the name of the file tells no format, and it is neither JSON nor YAML; choose the format {format}',
  'transfer.unreadable': 'the file was changed or removed after it was chosen, or cannot be read; choose it again',
  'transfer.valueSize':
    'line {line}: writing {key} takes {bytes} bytes, and a request may have {max}; shorten it, or raise --max-request-bytes',
  'transfer.v2.error':
    "line {line}: the file has an error of etcd's v2 API instead of keys; make the dump again, or to write these fields, choose the format plain",
  'transfer.v2.flat':
    'line {line}: no subfolder has keys, as in a dump without ?recursive=true; make the dump with that, or if they are empty, choose the format {format}',
  'transfer.version': 'the file is an export of version {version}; import it with a later release',
  'transfer.yaml': 'line {line}: this is not valid YAML: {reason}',
  'transfer.yamlSize': 'a file in YAML may have {max} bytes; split it, or convert it to JSON',
  'transfer.note.backslash': 'Values in double quotes keep their backslashes, except in \\n: {count}',
  'transfer.note.base64': 'Maps with base64 as their only name are written as the bytes they encode: {count}',
  'transfer.note.columns': 'Columns other than key and value are left out: {count}',
  'transfer.note.comment': 'Values keep what follows # or ;, which begins no comment there: {count}',
  'transfer.note.continued': 'Values continue in the indented lines below them: {count}',
  'transfer.note.control':
    'Lines in which \\t, \\n, \\r or \\f becomes a control character, as in Java (a path needs \\\\): {count}',
  'transfer.note.cut': 'Values end at a # or ; that may have been meant as part of them: {count}',
  'transfer.note.default': 'Keys that sections inherit from [DEFAULT] are written too: {count}',
  'transfer.note.documents': 'Lines #---, at which Spring begins another document, are read as comments: {count}',
  'transfer.note.dropped': 'Lines lose a backslash that begins no escape, as in Java: {count}',
  'transfer.note.emptyFolder': 'Empty folders are left out: {count}',
  'transfer.note.emptyList': 'Empty lists are left out: {count}',
  'transfer.note.emptyMap': 'Empty maps are written as true: {count}',
  'transfer.note.escapedQuotes': 'Values in which \\" becomes a quote, as in Docker Compose but not in Node: {count}',
  'transfer.note.flags': 'Keys with flags of Consul are written without them: {count}',
  'transfer.note.folder': 'Empty keys for the folders of the removed prefix are left out: {count}',
  'transfer.note.inactive': 'Documents for other profiles or for a cloud platform are left out: {count}',
  'transfer.note.include': 'Lines with !include or !includedir are skipped; import those files separately: {count}',
  'transfer.note.json': 'Lists and empty maps are written as JSON, each in one key: {count}',
  'transfer.note.lease': 'Keys that had a lease do not get it, so new ones never expire: {count}',
  'transfer.note.leaseSkipped': 'Keys that had a lease are left out: {count}',
  'transfer.note.noValue': 'Options without a value are written as empty values: {count}',
  'transfer.note.null': 'Nulls are written as empty values: {count}',
  'transfer.note.partial': 'The file is the first part of a longer range: it was read with a limit.',
  'transfer.note.path': 'Values have a Windows path whose backslashes are read as escapes: {count}',
  'transfer.note.profile': 'The file does not name these profiles; check their spelling: {count} ({keys})',
  'transfer.note.quotes': 'Values keep the quotes around them: {count}',
  'transfer.note.reference': 'Values keep references such as %(name)s, which are not replaced: {count}',
  'transfer.note.repeated': 'Names that are set more than once get their last value: {count} ({keys})',
  'transfer.note.spaces': 'Values keep the spaces at their ends: {count}',
  'transfer.note.title': 'Lines above the header are left out: {count}',
  'transfer.note.variable': 'Values keep their $VARIABLES, which are not replaced: {count}',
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
