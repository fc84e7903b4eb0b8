import { decodeText, fromBytes } from '@kontiki/transfer';
import { stringify } from 'yaml';
import { fieldsOf } from '../api/protobuf.js';
import schema from './gen/schema.json';

/** `name type` by field number. Types are a letter for scalars, else the name of a message; `*` is a list, `%` a map from text. The fields of a message with the name `~` belong to the one that contains it. */
type Message = Readonly<Record<string, string>>;

const MESSAGES: Readonly<Record<string, Message>> = schema;
const MAGIC_LENGTH = 4;
/** The type of a field that is not in the schema. */
const UNKNOWN = '?';
/** Control characters other than tabs and line ends. */
const UNREADABLE = /[^\P{Cc}\t\n\r]/u;
/** Who has written which field: longer than the object, and `kubectl` hides it too. */
const HIDDEN = 'meta.v1.ManagedFieldsEntry';

/** Fields that are stored only if they are set, and mean something else when empty than when absent. */
const SET_WHEN_EMPTY: ReadonlySet<string> = new Set([
  'core.v1.PersistentVolumeClaimSpec.storageClassName',
  'core.v1.PersistentVolumeClaimSpec.volumeAttributesClassName',
]);

/** All that is known of other kinds than those of Kubernetes itself. */
const OTHER_KIND: Message = { 1: 'metadata meta.v1.ObjectMeta' };

/**
 * An object as `kubectl get --output=yaml` shows it. Empty texts are left out, as they are stored for unset fields. Fields whose names are not known have
 * their number, and what their bytes look like.
 * @param value  as Kubernetes stores it: `k8s\0` and an encoded `runtime.Unknown`
 */
export function describeObject(value: Uint8Array<ArrayBuffer>): string {
  const [type, raw] = [1, 2].map((wanted) => bytesOf(value.subarray(MAGIC_LENGTH), wanted));
  const [apiVersion = '', kind = ''] = [1, 2].map((wanted) => decodeText(bytesOf(type!, wanted)));
  const [, group = '', version = ''] = /^(?:([^/]*)\/)?(.*)$/.exec(apiVersion) ?? [];
  const message = `${group.split('.')[0] || 'core'}.${version}.${kind}`;
  return stringify({ apiVersion, kind, ...(decode(raw!, message) as object) }, { lineWidth: 0 });
}

function bytesOf(message: Uint8Array<ArrayBuffer>, wanted: number): Uint8Array<ArrayBuffer> {
  for (const { number, value } of fieldsOf(message)) if (number === wanted && value instanceof Uint8Array) return value;
  return new Uint8Array();
}

function decode(bytes: Uint8Array<ArrayBuffer>, name: string): unknown {
  const result: Record<string, unknown> = {};
  const fields = MESSAGES[name] ?? (name === UNKNOWN ? {} : OTHER_KIND);
  for (const { number, value } of fieldsOf(bytes)) {
    const [field, type] = (fields[number] ?? `field${number} ${UNKNOWN}`).split(' ') as [string, string];
    if (type.endsWith(HIDDEN)) continue;
    const isList = type.startsWith('*');
    if (type.startsWith('%')) {
      const [key, item] = entryOf(value as Uint8Array<ArrayBuffer>, type.slice(1));
      result[field] = { ...(result[field] as object), [key]: item };
      continue;
    }
    const item = itemOf(value, isList ? type.slice(1) : type);
    if (type === UNKNOWN && field in result) result[field] = [result[field], item].flat();
    else if (isList) result[field] = [...((result[field] as unknown[]) ?? []), item];
    else if (field === '~') Object.assign(result, item);
    else if (item !== '' || SET_WHEN_EMPTY.has(`${name}.${field}`)) result[field] = item;
  }
  return FORMS[name]?.(result) ?? result;
}

function entryOf(entry: Uint8Array<ArrayBuffer>, type: string): readonly [key: string, value: unknown] {
  let key = '';
  let item: unknown = type === 's' || type === 'y' ? '' : {};
  for (const { number, value } of fieldsOf(entry)) {
    if (number === 1) key = itemOf(value, 's') as string;
    else item = itemOf(value, type);
  }
  return [key, item];
}

function itemOf(value: number | bigint | Uint8Array<ArrayBuffer>, type: string): unknown {
  if (!(value instanceof Uint8Array)) {
    if (type === 'b') return value !== 0;
    return typeof value === 'bigint' ? BigInt.asIntN(64, value) : value;
  }
  if (type === UNKNOWN) return guess(value);
  if (type === 's') return decodeText(value) ?? btoa(fromBytes(value));
  if (type === 'y') return btoa(fromBytes(value));
  if (type === 'd') return new DataView(value.buffer, value.byteOffset).getFloat64(0, true);
  return decode(value, type);
}

/** A text if it can be read, else a message if it is one, else base64. */
function guess(bytes: Uint8Array<ArrayBuffer>): unknown {
  const text = decodeText(bytes);
  if (text !== undefined && !UNREADABLE.test(text)) return text;
  try {
    return decode(bytes, UNKNOWN);
  } catch {
    return btoa(fromBytes(bytes));
  }
}

/** Messages that have another form in YAML. */
const FORMS: Readonly<Record<string, (message: Readonly<Record<string, unknown>>) => unknown>> = {
  'meta.v1.Time': timeOf,
  'meta.v1.MicroTime': (time) =>
    timeOf(time).replace('Z', `.${String(Number(time['nanos'] ?? 0) / 1000).padStart(6, '0')}Z`),
  'api.resource.Quantity': ({ string = '' }) => string,
  'util.intstr.IntOrString': ({ type, intVal = 0, strVal = '' }) => (type === 1 ? strVal : intVal),
  'pkg.runtime.RawExtension': ({ raw }) => jsonOf(raw),
  'apiextensions.v1.JSON': ({ raw }) => jsonOf(raw),
  'apiextensions.v1.JSONSchemaPropsOrBool': ({ allows, schema: properties }) => properties ?? allows,
  'apiextensions.v1.JSONSchemaPropsOrArray': ({ schema: properties, jSONSchemas }) => properties ?? jSONSchemas,
};

function timeOf({ seconds = 0 }: Readonly<Record<string, unknown>>): string {
  // The zero time of Go, for times that are not set.
  if (Number(seconds) <= 0) return '';
  return new Date(Number(seconds) * 1000).toISOString().replace('.000', '');
}

/** @param raw  JSON, in base64 as all bytes */
function jsonOf(raw: unknown): unknown {
  return typeof raw === 'string'
    ? JSON.parse(decodeText(Uint8Array.from(atob(raw), (each) => each.charCodeAt(0)))!)
    : {};
}
