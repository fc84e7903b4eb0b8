import { encodeText } from '@kontiki/transfer';
import { expect, it } from 'vitest';
import { describeObject } from './object.js';

/** A field with bytes, a text, or the fields of a message. */
function field(number: number, ...parts: readonly (string | readonly number[])[]): readonly number[] {
  const bytes = parts.flatMap((part) => (typeof part === 'string' ? [...encodeText(part)] : part));
  return [number * 8 + 2, bytes.length, ...bytes];
}

function stored(apiVersion: string, kind: string, ...object: readonly (readonly number[])[]): Uint8Array<ArrayBuffer> {
  const unknown = [...field(1, field(1, apiVersion), field(2, kind)), ...field(2, ...object)];
  return Uint8Array.from([...encodeText('k8s\0'), ...unknown]);
}

it('shows an object as kubectl does', () => {
  const created = field(8, [8, 128, 176, 238, 193, 6]);
  const metadata = field(
    1,
    field(1, 'web'),
    field(2, ''),
    field(3, 'default'),
    created,
    field(11, field(1, 'app'), field(2, 'web')),
  );
  const port = field(1, field(1, 'http'), [3 * 8, 80], field(4, [8, 0, 16, 144, 63]));
  const service = stored('v1', 'Service', metadata, field(2, port, field(2, field(1, 'app'), field(2, 'web'))));
  expect(describeObject(service)).toBe(`apiVersion: v1
kind: Service
metadata:
  name: web
  namespace: default
  creationTimestamp: 2025-06-01T00:00:00Z
  labels:
    app: web
spec:
  ports:
    - name: http
      port: 80
      targetPort: 8080
  selector:
    app: web
`);
});

it('keeps the bytes of secrets, and inlines what Kubernetes inlines', () => {
  const secret = stored('v1', 'Secret', field(2, field(1, 'password'), field(2, [255, 0])));
  expect(describeObject(secret)).toContain('password: /wA=');
  const volume = field(1, field(1, 'cache'), field(2, field(2, field(1, 'Memory'))));
  expect(describeObject(stored('v1', 'Pod', field(2, volume)))).toContain(
    '- name: cache\n      emptyDir:\n        medium: Memory',
  );
});

it('shows other kinds with their metadata, and with numbers for the names that are not known', () => {
  const metadata = field(1, field(1, 'boat-1'), field(3, 'fleet'), field(11, field(1, 'colour'), field(2, 'red')));
  const spec = field(2, field(1, 'sail'), [16, 12], field(3, 'ann'), field(3, 'bob'), field(4, [255, 0]));
  expect(describeObject(stored('example.com/v1', 'Boat', metadata, spec))).toBe(`apiVersion: example.com/v1
kind: Boat
metadata:
  name: boat-1
  namespace: fleet
  labels:
    colour: red
field2:
  field1: sail
  field2: 12
  field3:
    - ann
    - bob
  field4: /wA=
`);
});

it('keeps what is set and empty', () => {
  const volume = field(1, field(1, 'cache'), field(2, field(2, field(1, ''))));
  expect(describeObject(stored('v1', 'Pod', field(2, volume)))).toContain('- name: cache\n      emptyDir: {}');
  const claim = describeObject(stored('v1', 'PersistentVolumeClaim', field(2, field(3, ''), field(5, ''))));
  expect(claim).toContain('spec:\n  storageClassName: ""\n');
});
