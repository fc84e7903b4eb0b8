import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { type Client, createClient, isEtcdError, json, type RangeCache } from '../../src/index.js';
import { configuration, discover } from '../../src/recipes/index.js';
import { TestEnvironment } from '../support/environment.js';

const KEYS = ['a', 'b', 'c'] as const;
type Name = (typeof KEYS)[number];
/** The reference model: the number of the step that has written each key. */
type State = Partial<Record<Name, number | 'invalid'>>;

const write = fc.tuple(fc.constantFrom(...KEYS), fc.constantFrom('put', 'put', 'delete', 'invalid'));
const step = fc.record({
  writes: fc.uniqueArray(write, { selector: ([key]) => key, minLength: 1 }),
  fault: fc.constantFrom('none', 'revoke', 'grant', 'grant', 'disconnect', 'compact'),
  pauseMs: fc.constantFrom(0, 0, 30, 3_000),
});
type Step = typeof step extends fc.Arbitrary<infer T> ? T : never;

/** A cluster with an operator, and an application whose permission the operator revokes and grants. */
class Scene {
  readonly environment = new TestEnvironment();
  readonly root = this.#connect('root');
  readonly app = this.#connect('app');
  /** By revision. */
  readonly states = new Map<number, State>();
  /** `revision key` of each event. */
  readonly events: string[] = [];
  state: State = {};
  #isGranted = true;

  async start(): Promise<void> {
    const { users, roles } = this.environment.client().auth;
    await roles.add('app');
    await roles.grant('app', { access: 'read', prefix: 'api/' });
    for (const name of ['root', 'app']) {
      await users.add(name, { password: name });
      await users.grantRole(name, name);
    }
    await this.environment.client().auth.enable();
  }

  async run({ writes, fault, pauseMs }: Step): Promise<void> {
    const { faults } = this.environment.etcd;
    const api = this.root.namespace('api/');
    const n = this.states.size + 1;
    const state = { ...this.state };
    const ops = writes.map(([key, kind]) => {
      if (kind === 'delete') delete state[key];
      else state[key] = kind === 'put' ? n : 'invalid';
      if (kind === 'delete') return api.op.delete(key);
      return api.op.put(key, kind === 'put' ? JSON.stringify({ Addr: key, Metadata: n }) : '{');
    });
    const { revision } = await api
      .txn()
      .then(() => ops)
      .commit();
    for (const [key] of writes) if (key in state || key in this.state) this.events.push(`${revision} ${key}`);
    this.states.set(revision, state);
    this.state = state;
    if (fault === 'revoke' || fault === 'grant') await this.permit(fault === 'grant');
    // As with etcd, a watch notices the revocation only when it is created again.
    if (fault === 'revoke' || fault === 'disconnect') faults.endStreams();
    if (fault === 'compact') await faults.compact();
    await this.environment.clock.advance(pauseMs);
  }

  async permit(isGranted: boolean): Promise<void> {
    if (isGranted === this.#isGranted) return;
    this.#isGranted = isGranted;
    await this.root.auth.users[isGranted ? 'grantRole' : 'revokeRole']('app', 'app');
  }

  async settle(): Promise<void> {
    await this.permit(true);
    await this.environment.clock.advance(30_000);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([this.root.close(), this.app.close()]);
    await this.environment.close();
  }

  #connect(name: string): Client {
    const { etcd, clock } = this.environment;
    return createClient({
      endpoints: 'memory',
      transport: etcd.connect,
      clock,
      auth: { username: name, password: name },
    });
  }
}

function stateOf<V>(copy: RangeCache<V>, numberOf: (value: V) => unknown): State {
  const state: Record<string, unknown> = {};
  for (const { key, value } of copy.values()) state[key] = numberOf(value);
  for (const key of KEYS) {
    try {
      expect(copy.get(key) !== undefined).toBe(key in state);
    } catch (error) {
      if (!isEtcdError(error, 'INVALID_VALUE') || key in state) throw error;
      state[key] = 'invalid';
    }
  }
  return state;
}

it('each copy shows the state of its revision, and the latest one after a repair', () =>
  fc.assert(
    fc.property(fc.array(step, { maxLength: 12 }), async (steps) => {
      await using scene = new Scene();
      await scene.start();
      const { app, states } = scene;
      const replica = await app
        .namespace('api/')
        .store({ value: json<{ Metadata: number }>() })
        .replica({ prefix: '' });
      const instances = await discover(app, 'api');
      const setting = { default: { Addr: '', Metadata: 0 } };
      const config = await configuration(app, 'api', { a: setting, b: setting, c: setting }, { onInvalid: () => {} });
      const look = (): State[] => [
        stateOf(replica, (value) => value.Metadata),
        stateOf(instances, (value) => value.metadata),
      ];
      for (const each of steps) {
        await scene.run(each);
        expect(look()).toEqual([replica, instances].map(({ revision }) => states.get(revision) ?? {}));
      }
      await scene.settle();
      expect(look()).toEqual([scene.state, scene.state]);
      for (const key of KEYS)
        if (scene.state[key] !== 'invalid') expect(config.get(key).Metadata).toBe(scene.state[key] ?? 0);
      expect([replica.isCurrent, instances.isCurrent, config.isCurrent]).toEqual([true, true, true]);
    }),
    { numRuns: 25 },
  ));

it('a consumer that stops between any two events and resumes after watch.revision loses none', () =>
  fc.assert(
    fc.property(
      fc.array(
        step.filter(({ fault }) => fault !== 'compact'),
        { maxLength: 12 },
      ),
      fc.array(fc.nat(3), { maxLength: 12 }),
      async (steps, stops) => {
        await using scene = new Scene();
        await scene.start();
        const api = scene.app.namespace('api/');
        const handled: string[] = [];
        let stored = await api.watch({ prefix: '' }).ready();
        const consume = async (count: number): Promise<void> => {
          const watch = api.watch({ prefix: '' }, { from: stored + 1 });
          const first = stored;
          try {
            await watch.ready();
            for (const events = watch[Symbol.asyncIterator](); count-- > 0;) {
              const { revision, key } = (await events.next()).value;
              expect(revision).toBeGreaterThan(first);
              handled.push(`${revision} ${key}`);
            }
          } finally {
            await watch.close();
            stored = watch.revision;
          }
        };
        const consuming = (async () => {
          for (;;) {
            const error = await consume(stops.shift() ?? Number.POSITIVE_INFINITY).catch((error: unknown) => error);
            if (isEtcdError(error, 'PERMISSION_DENIED')) await scene.environment.sleep(100);
            else if (error !== undefined) return error;
          }
        })();
        for (const each of steps) await scene.run(each);
        await scene.settle();
        await scene.app.close();
        expect(await consuming).toMatchObject({ code: 'CLOSED' });
        expect([...new Set(handled)]).toEqual(scene.events);
      },
    ),
    { numRuns: 25 },
  ));
