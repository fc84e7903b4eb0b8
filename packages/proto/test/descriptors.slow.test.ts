import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';
import { inflateRawSync } from 'node:zlib';
import protobuf from 'protobufjs';
import { describe, expect, it } from 'vitest';
import { root } from './support/schema.js';

/**
 * Go programs contain the descriptors of their messages. Those in the installed etcd, which may be an older release,
 * must match our files. Skipped without etcd.
 */
const etcd = ['bin', 'usr/bin']
  .map((folder) => fileURLToPath(new URL(`../../../.setup/etcd/${folder}/etcd`, import.meta.url)))
  .find((path) => existsSync(path));

/** Added in 3.6 or 3.7, so missing in an older etcd. */
const NEWER = [
  'etcdserverpb.DowngradeInfo',
  'etcdserverpb.DowngradeVersionTestRequest',
  'etcdserverpb.HashKVResponse.hash_revision',
  'etcdserverpb.InternalRaftRequest.downgrade_version_test',
  'etcdserverpb.KV.RangeStream',
  'etcdserverpb.RangeStreamResponse',
  'etcdserverpb.SnapshotResponse.version',
  'etcdserverpb.StatusResponse.dbSizeQuota',
  'etcdserverpb.StatusResponse.downgradeInfo',
  'etcdserverpb.StatusResponse.storageVersion',
  'raftpb.Message.responses',
  'raftpb.Message.vote',
];

/** Removed in 3.7, but used in logs of an older etcd. */
const OLDER = ['etcdserverpb.Request', 'etcdserverpb.InternalRaftRequest.v2'];

/** Only Kontiki has these. */
const OWN = [
  'kontikipb',
  'etcdserverpb.MemberAddRequest.autoPromote',
  'membershippb.ClusterMemberAttrSetRequest.candidate_identity',
  'membershippb.ClusterMemberAttrSetRequest.cluster_identity',
  'etcdserverpb.StatusResponse.limits',
  'etcdserverpb.Limit',
  'etcdserverpb.InternalRaftRequest.lease_countdown',
  'etcdserverpb.LeaseCountdown',
  'etcdserverpb.LeaseCountdownRequest',
  'etcdserverpb.LeaseCountdownStep',
  'leasepb.Lease.countdown',
  'leasepb.Countdown',
];

interface FieldDescriptor {
  readonly name: string;
  readonly number: number;
  readonly label: string;
  readonly type: string;
  readonly typeName?: string;
}

interface EnumDescriptor {
  readonly name: string;
  readonly value: readonly { readonly name: string; readonly number: number }[];
}

interface MessageDescriptor {
  readonly name: string;
  readonly field: readonly FieldDescriptor[];
  readonly enumType: readonly EnumDescriptor[];
}

interface FileDescriptor {
  readonly name: string;
  readonly package: string;
  readonly messageType: readonly MessageDescriptor[];
  readonly enumType: readonly EnumDescriptor[];
  readonly service: readonly {
    readonly name: string;
    readonly method: readonly {
      readonly name: string;
      readonly inputType: string;
      readonly outputType: string;
      readonly clientStreaming: boolean;
      readonly serverStreaming: boolean;
    }[];
  }[];
}

describe.skipIf(etcd === undefined)('the descriptors inside a real etcd', () => {
  const files = etcd === undefined ? [] : descriptorsIn(readFileSync(etcd));

  it('are found', () => {
    const packages = files.map((file) => file.package);
    expect(packages).toEqual(expect.arrayContaining(['etcdserverpb', 'mvccpb', 'raftpb']));
  });

  it('has the same messages and fields', () => {
    const theirs = new Map<string, string>();
    for (const file of files) {
      for (const message of file.messageType) {
        const owner = `${file.package}.${message.name}`;
        theirs.set(owner, 'message');
        for (const field of message.field) {
          const repeated = field.label === 'LABEL_REPEATED' ? 'repeated ' : '';
          const type = field.typeName?.slice(1) || field.type.slice('TYPE_'.length).toLowerCase();
          theirs.set(`${owner}.${field.name}`, `${field.number} ${repeated}${type}`);
        }
      }
    }
    const ours = new Map<string, string>();
    for (const message of typesIn(root)) {
      const owner = message.fullName.slice(1);
      ours.set(owner, 'message');
      for (const field of message.fieldsArray) {
        field.resolve();
        const repeated = field.repeated ? 'repeated ' : '';
        const type = field.resolvedType?.fullName.slice(1) ?? field.type;
        ours.set(`${owner}.${field.name}`, `${field.id} ${repeated}${type}`);
      }
    }
    for (const [name, what] of theirs) expect(`${name}: ${ours.get(name)}`).toBe(`${name}: ${what}`);
    const isOfSome = (name: string): boolean =>
      [...NEWER, ...OLDER, ...OWN].some((some) => name === some || name.startsWith(`${some}.`));
    const more = [...ours.keys()].filter(
      (name) => !theirs.has(name) && !name.startsWith('grpc.health.') && !isOfSome(name),
    );
    expect(more).toEqual([]);
  });

  it('has the same numbers of enum values', () => {
    for (const file of files) {
      const enums = [
        ...file.enumType.map((each) => [file.package, each] as const),
        ...file.messageType.flatMap((message) =>
          message.enumType.map((each) => [`${file.package}.${message.name}`, each] as const),
        ),
      ];
      for (const [owner, { name, value }] of enums) {
        const theirs = Object.fromEntries(value.map((each) => [each.name, each.number]));
        expect(root.lookupEnum(`${owner}.${name}`).values, `${owner}.${name}`).toMatchObject(theirs);
      }
    }
  });

  it('has the same methods', () => {
    for (const file of files) {
      for (const service of file.service) {
        const owner = `${file.package}.${service.name}`;
        const ours = root.lookupService(owner);
        const known = new Set(service.method.map(({ name }) => name));
        const theirs = service.method.map((method) => [
          method.name,
          method.inputType,
          method.clientStreaming,
          method.outputType,
          method.serverStreaming,
        ]);
        expect(
          ours.methodsArray
            .filter(({ name }) => known.has(name) || !NEWER.includes(`${owner}.${name}`))
            .map((method) => {
              method.resolve();
              return [
                method.name,
                method.resolvedRequestType?.fullName,
                method.requestStream ?? false,
                method.resolvedResponseType?.fullName,
                method.responseStream ?? false,
              ];
            }),
        ).toEqual(theirs);
      }
    }
  });
});

/** The descriptors of etcd's files: uncompressed since 3.7, before that as gzip streams within the program. */
function descriptorsIn(program: Buffer): FileDescriptor[] {
  const require = createRequire(createRequire(import.meta.url).resolve('protobufjs'));
  const descriptors = protobuf.Root.fromJSON(
    require('protobufjs/google/protobuf/descriptor.json') as protobuf.INamespace,
  );
  const type = descriptors.lookupType('google.protobuf.FileDescriptorProto');
  return [...compressedIn(program), ...plainIn(program)]
    .map((file) => type.toObject(type.decode(file), { enums: String, arrays: true, defaults: true }) as FileDescriptor)
    .filter((descriptor) => root.lookup(descriptor.package) !== null);
}

function* compressedIn(program: Buffer): Generator<Buffer> {
  const gzip = Buffer.from([0x1f, 0x8b, 8]);
  for (let at = program.indexOf(gzip); at >= 0; at = program.indexOf(gzip, at + 1)) {
    try {
      // Go writes the minimal header. Data after the stream, such as the next one, is ignored.
      const file = inflateRawSync(program.subarray(at + 10, at + 64 * 1024));
      if (
        file[0] === NAME &&
        file
          .subarray(2, 2 + file[1]!)
          .toString()
          .endsWith('.proto')
      )
        yield file;
    } catch {
      // Other data with the same beginning.
    }
  }
}

/** Field numbers and wire types of a descriptor's first field, its package, and its last one. */
const [NAME, PACKAGE, SYNTAX] = [0x0a, 0x12, 0x62];

function* plainIn(program: Buffer): Generator<Buffer> {
  const nameEnd = Buffer.from([...Buffer.from('.proto'), PACKAGE]);
  for (let at = program.indexOf(nameEnd); at >= 0; at = program.indexOf(nameEnd, at + 1)) {
    const end = at + nameEnd.length - 1;
    let start = end - 1;
    while (end - start < 0x80 && !(program[start - 1] === end - start && program[start - 2] === NAME)) start--;
    if (end - start < 0x80) yield program.subarray(start - 2, fieldsEnd(program, end));
  }
}

/** The end of a descriptor whose name ends at `start`; its fields are in order. */
function fieldsEnd(program: Buffer, start: number): number {
  let at = start;
  for (let last = PACKAGE; ;) {
    const tag = program[at]!;
    const isField = (tag & 7) === 2 && tag >= last && tag <= SYNTAX;
    if (!isField) return at;
    let length = 0;
    let next = at + 1;
    for (let shift = 0; ; shift += 7) {
      length |= (program[next]! & 0x7f) << shift;
      if (program[next++]! < 0x80) break;
    }
    at = next + length;
    if (tag === SYNTAX) return at;
    last = tag;
  }
}

function typesIn(namespace: protobuf.NamespaceBase): protobuf.Type[] {
  return namespace.nestedArray.flatMap((nested) => [
    ...(nested instanceof protobuf.Type ? [nested] : []),
    ...(nested instanceof protobuf.Namespace ? typesIn(nested) : []),
  ]);
}
