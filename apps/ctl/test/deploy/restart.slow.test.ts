import { describe, expect, it } from 'vitest';
import { FakeSite } from './fake-site.js';

const MEMBERS = ['m1', 'm2', 'm3'];
const REBOOT = { reboots: true };

const running = (site: FakeSite) => MEMBERS.filter((name) => site.at(name).isRunning);

async function watched() {
  const site = await FakeSite.create();
  site.onSleep = () => expect(running(site).length).toBeGreaterThan(1);
  return site;
}

/** The names of the command that the error prints. */
const restOf = (error: unknown) =>
  /cluster restart ((?:\w+ )+)--/
    .exec((error as Error).message)![1]!
    .trim()
    .split(' ');

describe('cluster restart', () => {
  it('restarts each service once, and leaves nothing for a deployment', async () => {
    using site = await watched();
    await site.restart();
    expect(site.changes).toEqual(['m2', 'm3', 'm1', 'backup'].map((name) => `${name} restart_unit`));
    expect(await site.deploy()).toMatchObject({ steps: [], left: [] });
  });

  it('reboots one machine at a time', async () => {
    using site = await watched();
    await site.restart(REBOOT);
    expect(site.changes).toEqual(['m2', 'm3', 'm1', 'backup'].map((name) => `${name} reboot_machine`));
    expect([...site.machines.values()].map(({ boots, state }) => [boots, state])).toEqual(Array(4).fill([1, 'up']));
    expect(running(site)).toEqual(MEMBERS);
  });

  it('knows its own machine by the boot id', async () => {
    using site = await watched();
    await expect(site.restart({ ...REBOOT, ownBootId: 'm3-0' })).rejects.toThrow('m3 on 127.0.0.3 is on this machine');
    expect(site.changes).toEqual([]);
  });

  it.each([
    ['is-refused', 'refuses to reboot, so the service was started again: Operation inhibited'],
    ['hangs', 'still has its old boot id'],
    ['never-returns', 'Connection refused'],
  ] as const)('stops at a reboot that %s, and its remedies finish', async (rebooting, message) => {
    using site = await watched();
    site.at('m3').rebooting = rebooting;
    const error = await site.restart(REBOOT).catch((cause: Error) => cause);
    expect((error as Error).message).toContain(message);
    expect(site.changes).toEqual(['m2 reboot_machine', 'm3 reboot_machine']);
    Object.assign(site.at('m3'), { rebooting: 'works', state: 'up', reboot: undefined });
    await site.deploy({ start: ['m3'] });
    await site.restart({ ...REBOOT, names: restOf(error) });
    expect(['m1', 'm2', 'backup'].map((name) => site.at(name).boots)).toEqual([1, 1, 1]);
  });

  it('does not go on without the lock of the rebooted machine', async () => {
    using site = await FakeSite.create();
    site.onSleep = () => void Object.assign(site.at('m2'), { lockedLogins: 1 });
    await expect(site.restart(REBOOT)).rejects.toThrow('another deployment is running');
    expect([site.changes, running(site)]).toEqual([['m2 reboot_machine'], MEMBERS]);
  });

  it('does not go on while the rebooted member has not caught up', async () => {
    using site = await FakeSite.create();
    site.onSleep = () => void Object.assign(site.at('m2').data!, { members: [2n, 7n, 8n] });
    await expect(site.restart(REBOOT)).rejects.toThrow('m2 on 127.0.0.2 is not ready in time');
    expect(site.changes).toEqual(['m2 reboot_machine']);
  });

  it('does not take the next member down if another has failed since the plan', async () => {
    using site = await FakeSite.create(5);
    site.onSleep = () => {
      for (const name of ['m4', 'm5']) if (site.at('m2').boots > 0) site.at(name).state = 'off';
    };
    await expect(site.restart(REBOOT)).rejects.toThrow('no longer have a quorum');
    expect(site.changes).toEqual(['m2 reboot_machine']);
  });

  it.each([false, true])(
    'keeps a quorum if it is killed at any moment and run again at once (reboot: %s)',
    async (reboots) => {
      for (let count = 0, isDone = false; !isDone; count++) {
        using site = await watched();
        const check = site.onSleep;
        // A killed process never wakes up.
        const killed = Promise.withResolvers<false>();
        let sleeps = 0;
        site.onSleep = () => {
          check();
          if (sleeps++ !== count) return undefined;
          killed.resolve(false);
          return new Promise(() => {});
        };
        isDone = await Promise.race([site.restart({ reboots }).then(() => true), killed.promise]);
        site.onSleep = check;
        await site.restart({ reboots }).catch((error: Error) => expect(error.message).toMatch(/^nothing was changed/));
        for (let i = 0; i < 5; i++) site.tick();
        expect(running(site)).toEqual(MEMBERS);
        expect(await site.restart({ reboots })).toMatchObject({ left: [], warnings: [] });
        if (isDone) expect(count).toBeGreaterThan(reboots ? 20 : 3);
      }
    },
  );
});
