import { NO_FEATURES } from '@kontiki/rafthttp';
import { MemoryFileSystem } from '@kontiki/std/testing';
import { OPTIONS, open as openMember, time } from '@kontiki-tools/sim';
import { expect, it } from 'vitest';
import type { PeerTransportPort } from '../src/member/context/dependencies.js';
import type { LocalMember } from '../src/member/local-member.js';

function transport(stop: () => Promise<void> = async () => {}): PeerTransportPort {
  return {
    send() {},
    addPeer() {},
    removePeer() {},
    activeSince: () => undefined,
    featuresOf: () => NO_FEATURES,
    stop,
  };
}

function open(disk: MemoryFileSystem, connect: () => PeerTransportPort): Promise<LocalMember> {
  return openMember(disk, OPTIONS, { adaptPorts: (ports) => ({ ...ports, connect }) });
}

it('a member whose start fails releases its data directory', async () => {
  const disk = new MemoryFileSystem();
  const failing = open(disk, () => {
    throw new Error('no network');
  });
  await expect(failing).rejects.toThrow('no network');
  const member = await open(disk, () => transport());
  await time.until(member.stop(), 'the stop');
});

it('a member stops raft, then its transport, and releases the data directory last', async () => {
  const disk = new MemoryFileSystem();
  let stopped = 0;
  const member: LocalMember = await open(disk, () =>
    transport(async () => {
      await expect(member.driver.readIndex()).rejects.toMatchObject({ code: 'STOPPED' });
      await expect(disk.lock('/data')).rejects.toMatchObject({ name: 'DirectoryLockedError' });
      stopped++;
    }),
  );
  await time.until(member.stop(), 'the stop');
  expect(stopped).toBe(1);
  await (await disk.lock('/data')).release();
});
