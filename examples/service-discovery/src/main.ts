import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { type Client, createClient } from '@kontiki/client';
import { discover, type Registration, register } from '@kontiki/client/recipes';

/** An HTTP server that returns its name and is registered as long as it is healthy. */
class Greeter implements AsyncDisposable {
  isHealthy = true;
  readonly #server: Server;
  readonly #registration: Registration;

  private constructor(server: Server, registration: Registration) {
    this.#server = server;
    this.#registration = registration;
  }

  static async start(client: Client, name: string): Promise<Greeter> {
    const server = createServer((_request, response) => response.end(name));
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    const address = `127.0.0.1:${(server.address() as AddressInfo).port}`;
    let greeter: Greeter | undefined;
    const check = (): void => {
      if (greeter?.isHealthy === false) throw new Error('unhealthy');
    };
    const registration = await register(client, 'greeters', { address, metadata: { name } }, { check, every: '50ms' });
    greeter = new Greeter(server, registration);
    return greeter;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#registration.close();
    this.#server.closeAllConnections();
    await new Promise((resolve) => this.#server.close(resolve));
  }
}

export async function run(client: Client, print: (line: string) => void): Promise<void> {
  await using ann = await Greeter.start(client, 'ann');
  await using _bob = await Greeter.start(client, 'bob');
  await using greeters = await discover(client, 'greeters');
  const callAll = async (): Promise<void> => {
    const answers = greeters.values().map(async ({ value }) => (await fetch(`http://${value.address}`)).text());
    print((await Promise.all(answers)).sort().join(' and '));
  };
  await callAll();

  const changes = greeters.changes();
  const change = changes.next();
  ann.isHealthy = false;
  await change;
  await callAll();
}

if (process.argv[1] === import.meta.filename) {
  await using client = createClient({ endpoints: process.env['ETCD'] ?? 'http://127.0.0.1:2379' });
  await run(client, console.log);
}
