import type { Service } from '../plan/model.js';
import { bootIdOf } from '../remote/boot-id.js';
import { orderReboot } from '../remote/machine.js';
import type { Site } from './site.js';
import { Waiting } from './waiting.js';

const POLL_MS = 2000;

/**
 * Stops the service, and reboots its machine. It returns when the site has a shell there again, and so the machine's
 * lock, and the machine has a new boot id.
 *
 * @throws Error
 */
export async function rebootMachine(site: Site, service: Service): Promise<void> {
  const { host, shells, folder, waitMs } = site;
  const { machine, name } = service;
  const before = await bootIdOf(shells.get(machine)!);
  await orderReboot(shells.get(machine)!, service);
  const wait = new Waiting(host, waitMs);
  for (;;) {
    await host.sleep(POLL_MS);
    let problem = 'it still has its old boot id';
    try {
      // The old shell keeps the lock for as long as it answers.
      const id = await bootIdOf(shells.get(machine)!).catch(async () => bootIdOf(await site.reconnect(machine)));
      if (id !== before) return;
    } catch (error) {
      // A machine that is booting refuses logins in many ways.
      problem = (error as Error).message;
    }
    if (wait.isOver) {
      const start = folder.command(`cluster deploy --start ${name}`);
      throw new Error(
        `${machine} is not back in time: ${problem}\nCheck the machine, or raise --wait. If ${name} stays stopped, run \`${start}\``,
      );
    }
    wait.report(`${machine} to boot`);
  }
}
