import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { get } from 'node:http';
import { createServer, type Server } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type ConnectionOptions, connect, createServer as createTlsServer, type TLSSocket } from 'node:tls';
import { noopLogger } from '@kontiki/std';
import { systemClock } from '@kontiki/std/node';
import { Authority, type CertificateOptions, type Identity } from '@kontiki-tools/harness';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { CredentialReloader } from './credential-reloader.js';
import { TlsHandshaker, type TlsHandshakerOptions } from './handshaker.js';

const VERSIONS = {
  min: 'TLSv1.2',
  max: 'TLSv1.3',
  ciphers: 'TLS_AES_128_GCM_SHA256:ECDHE-ECDSA-AES128-GCM-SHA256',
} as const;
const THIS_SIDE: CertificateOptions = { commonName: 'server', addresses: ['127.0.0.1'] };

let authority: Authority;
let directory: string;
const cleanups: (() => unknown)[] = [];
const at = (name: string): string => join(directory, name);

beforeEach(async () => {
  authority ??= await Authority.create('test root');
  directory = mkdtempSync(join(tmpdir(), 'kontiki-gate-'));
  install(await authority.issue(THIS_SIDE));
  writeFileSync(at('ca'), authority.certificate);
  writeFileSync(at('crl'), await authority.revocationList([]));
});
afterEach(() => {
  for (const step of cleanups.splice(0).reverse()) step();
  rmSync(directory, { recursive: true });
});

function install({ cert, key }: Identity): void {
  writeFileSync(at('crt'), cert);
  writeFileSync(at('key'), key, { mode: 0o600 });
}

/** A listener that greets each accepted client with its common name. */
class TestListener {
  readonly handshaker: TlsHandshaker;
  readonly rejections: string[] = [];
  readonly #server: Server;

  private constructor(handshaker: TlsHandshaker) {
    this.handshaker = handshaker;
    this.#server = createServer((socket) => {
      socket.on('error', () => {});
      handshaker.accept(socket, {
        refused: (reason) => this.rejections.push(reason),
        secured(secure, identity) {
          secure.on('error', () => {});
          secure.write(identity ?? 'anonymous');
        },
      });
    });
    cleanups.push(() => this.#server.close());
  }

  static async open(
    options: Partial<TlsHandshakerOptions> & { readonly withoutCa?: boolean } = {},
  ): Promise<TestListener> {
    const clock = systemClock;
    const files = {
      certificate: { certFile: at('crt'), keyFile: at('key') },
      dialCertificate: undefined,
      trustedCaFile: options.withoutCa === true ? undefined : at('ca'),
      crlFile: at('crl'),
      readableKeys: false,
      versions: VERSIONS,
    };
    const credentials = await CredentialReloader.start(files, { clock, logger: noopLogger });
    const handshaker = new TlsHandshaker({
      side: { allowedNames: undefined, checkAddress: false, identifiesUsers: true },
      credentials,
      versions: VERSIONS,
      protocols: ['h2', 'http/1.1'],
      verifyServers: true,
      dns: { reverse: async () => [], lookup: async () => [] },
      clock,
      logger: noopLogger,
      ...options,
    });
    const listener = new TestListener(handshaker);
    cleanups.push(() => credentials.stop());
    listener.#server.listen(0, '127.0.0.1');
    await once(listener.#server, 'listening');
    return listener;
  }

  /** Applies changes of the files. */
  reloadFiles(): Promise<void> {
    return this.handshaker.refresh();
  }

  dial(identity: Partial<Identity> = {}, options: ConnectionOptions = {}): TLSSocket {
    const { port } = this.#server.address() as { readonly port: number };
    const { cert, key } = identity;
    const ca = authority.certificate;
    const own = cert === undefined ? {} : { cert, key };
    return watched(connect({ port, host: '127.0.0.1', ca, ...own, ...options }));
  }

  /** Connects to itself with the handshaker. */
  dialOut(host = '127.0.0.1'): TLSSocket {
    const { port } = this.#server.address() as { readonly port: number };
    return watched(
      this.handshaker.connect({
        port,
        host,
        lookup: (_, __, done) => done(null, [{ address: '127.0.0.1', family: 4 }]),
      }),
    );
  }
}

function watched(socket: TLSSocket): TLSSocket {
  socket.on('error', () => {});
  cleanups.push(() => socket.destroy());
  return socket;
}

/** The first data of the other side, or `closed`. */
function greeting(socket: TLSSocket): Promise<string> {
  return new Promise((resolve) => {
    socket.once('data', (bytes) => resolve(bytes.toString()));
    socket.once('close', () => resolve('closed'));
  });
}

const closed = (socket: TLSSocket): Promise<unknown> => new Promise((resolve) => socket.once('close', resolve));

describe('a client', () => {
  it('is identified by the common name of its certificate', async () => {
    const listener = await TestListener.open();
    expect(await greeting(listener.dial(await authority.issue({ commonName: 'alice' })))).toBe('alice');
    expect(await greeting(listener.dial(await authority.issue()))).toBe('anonymous');
  });

  it('needs a certificate but is not identified by it, unless certificates are logins', async () => {
    const side = { allowedNames: undefined, checkAddress: false, identifiesUsers: false };
    const listener = await TestListener.open({ side });
    expect(await greeting(listener.dial(await authority.issue({ commonName: 'alice' })))).toBe('anonymous');
    expect(await greeting(listener.dial())).toBe('closed');
  });

  it('needs no certificate without a CA, and is not identified by one', async () => {
    const listener = await TestListener.open({ withoutCa: true });
    expect(await greeting(listener.dial())).toBe('anonymous');
    expect(await greeting(listener.dial(await authority.issue({ commonName: 'alice' })))).toBe('anonymous');
  });

  it('is rejected with a reason for the log', async () => {
    const listener = await TestListener.open();
    const otherRoot = await Authority.create('test root');
    const refused = async (identity?: Identity): Promise<string> => {
      expect(await greeting(listener.dial(identity))).toBe('closed');
      return listener.rejections.pop()!;
    };
    expect(await refused()).toBe("tls: client didn't provide a certificate");
    expect(await refused(await otherRoot.issue())).toContain('signed by unknown authority');
    expect(await refused(await authority.issue({ usages: ['server'] }))).toContain('incompatible key usage');
    expect(await refused(await authority.issue({ untilMs: -1000 }))).toContain('has expired or is not yet valid');
    expect(await refused(await authority.issue({ fromMs: 60_000 }))).toContain('has expired or is not yet valid');
  });

  it('can omit ALPN, but must not offer only unsupported protocols', async () => {
    const listener = await TestListener.open({ withoutCa: true });
    const offered = async (...ALPNProtocols: string[]): Promise<string | false | null> => {
      const socket = listener.dial({}, { ALPNProtocols });
      const said = await greeting(socket);
      return said === 'closed' ? null : socket.alpnProtocol;
    };
    expect([await offered('http/1.1', 'h2'), await offered('http/1.1'), await offered()]).toEqual([
      'h2',
      'http/1.1',
      false,
    ]);
    expect(await offered('spdy/3')).toBeNull();
  });

  it('cannot renegotiate', async () => {
    const listener = await TestListener.open({ withoutCa: true });
    const socket = listener.dial({}, { maxVersion: 'TLSv1.2' });
    await greeting(socket);
    const outcome = new Promise((resolve) => {
      socket.once('error', resolve);
      socket.renegotiate({}, resolve);
    });
    expect(await outcome).toMatchObject({ code: 'ERR_SSL_NO_RENEGOTIATION' });
  });

  it('must connect from an address of its certificate, if that is checked', async () => {
    const listener = await TestListener.open({
      side: { allowedNames: undefined, checkAddress: true, identifiesUsers: true },
    });
    expect(await greeting(listener.dial(await authority.issue({ addresses: ['127.0.0.1'] })))).toBe('anonymous');
    expect(await greeting(listener.dial(await authority.issue({ addresses: ['10.0.0.1'] })))).toBe('closed');
    expect(listener.rejections).toEqual(['tls: certificate is not valid for 127.0.0.1']);
  });
});

describe('a revoked certificate', () => {
  it('ends its open connections, and no others', async () => {
    const listener = await TestListener.open();
    const alice = await authority.issue({ commonName: 'alice' });
    const [revoked, other] = [listener.dial(alice), listener.dial(await authority.issue({ commonName: 'bob' }))];
    expect([await greeting(revoked), await greeting(other)]).toEqual(['alice', 'bob']);
    const connectionClosed = closed(revoked);
    writeFileSync(at('crl'), await authority.revocationList([alice.serial]));
    await listener.reloadFiles();
    await connectionClosed;
    expect(other.destroyed).toBe(false);
    expect(await greeting(listener.dial(alice))).toBe('closed');
    expect(listener.rejections[0]).toMatch(/^tls: certificate serial \w+ revoked$/);
  });

  it('is also one whose intermediate CA is revoked', async () => {
    const listener = await TestListener.open();
    const below = await authority.subordinate('below');
    const alice = await below.issue({ commonName: 'alice' });
    const open = listener.dial(alice);
    expect(await greeting(open)).toBe('alice');
    const connectionClosed = closed(open);
    writeFileSync(at('crl'), await authority.revocationList([below.serial]));
    await listener.reloadFiles();
    await connectionClosed;
    expect(await greeting(listener.dial(alice))).toBe('closed');
  });

  it.each(['TLSv1.2', 'TLSv1.3'] as const)('cannot resume an earlier session, %s', async (maxVersion) => {
    const listener = await TestListener.open();
    const alice = await authority.issue({ commonName: 'alice' });
    const first = listener.dial(alice, { maxVersion });
    let session: Buffer | undefined;
    first.on('session', (ticket: Buffer) => {
      session = ticket;
    });
    expect(await greeting(first)).toBe('alice');
    while (session === undefined) await new Promise((resolve) => setTimeout(resolve, 5));
    const resumed = listener.dial(alice, { maxVersion, session });
    expect(await greeting(resumed)).toBe('alice');
    expect(resumed.isSessionReused()).toBe(true);
    writeFileSync(at('crl'), await authority.revocationList([alice.serial]));
    await listener.reloadFiles();
    expect(await greeting(listener.dial(alice, { maxVersion, session }))).toBe('closed');
  });
});

describe('new certificates', () => {
  it('are used for new connections, while open ones stay', async () => {
    const listener = await TestListener.open({ withoutCa: true });
    const before = listener.dial();
    await greeting(before);
    install(await authority.issue({ ...THIS_SIDE, commonName: 'second' }));
    await listener.reloadFiles();
    const after = listener.dial();
    await greeting(after);
    expect([before, after].map((socket) => socket.getPeerCertificate().subject.CN)).toEqual(['server', 'second']);
    expect(before.destroyed).toBe(false);
  });

  it('of a CA are trusted for new connections', async () => {
    const listener = await TestListener.open();
    const next = await Authority.create('next root');
    const alice = await next.issue({ commonName: 'alice' });
    expect(await greeting(listener.dial(alice))).toBe('closed');
    writeFileSync(at('ca'), authority.certificate + next.certificate);
    await listener.reloadFiles();
    expect(await greeting(listener.dial(alice))).toBe('alice');
  });
});

describe('a dialled server', () => {
  it('must have a certificate for its host name', async () => {
    const listener = await TestListener.open();
    expect(await greeting(listener.dialOut())).toBe('server');
    expect(await greeting(listener.dialOut('elsewhere.example'))).toBe('closed');
    const otherRoot = await Authority.create('test root');
    install(await otherRoot.issue(THIS_SIDE));
    expect(await greeting((await TestListener.open()).dialOut())).toBe('closed');
    install(await authority.issue({ ...THIS_SIDE, usages: ['client'] }));
    expect(await greeting((await TestListener.open()).dialOut())).toBe('closed');
    expect(await greeting((await TestListener.open({ verifyServers: false, withoutCa: true })).dialOut())).toBe(
      'anonymous',
    );
  });

  it('that rejects the connection is understood', async () => {
    const { handshaker } = await TestListener.open({ versions: { ...VERSIONS, min: 'TLSv1.3' } });
    const old = createTlsServer({ ...(await authority.issue(THIS_SIDE)), maxVersion: 'TLSv1.2' });
    old.on('tlsClientError', () => {});
    cleanups.push(() => old.close());
    await once(old.listen(0, '127.0.0.1'), 'listening');
    const { port } = old.address() as { readonly port: number };
    const socket = handshaker.connect({ port, host: '127.0.0.1' });
    const [error] = await once(socket, 'error').catch((reason: unknown) => [reason]);
    expect(error).toMatchObject({ message: 'remote error: tls: protocol version not supported' });
  });

  it.each(['TLSv1.2', 'TLSv1.3'] as const)(
    'that refuses the certificate without an alert is understood, with %s',
    async (max) => {
      install(await authority.issue({ ...THIS_SIDE, usages: ['server'] }));
      const listener = await TestListener.open({ versions: { ...VERSIONS, max } });
      const errors: string[] = [];
      const request = get({ createConnection: () => listener.dialOut() }).on('error', ({ message }) =>
        errors.push(message),
      );
      await new Promise((resolve) => request.once('close', resolve));
      expect(errors).toEqual([expect.stringContaining('refuses the client certificate')]);
      expect(listener.rejections).toEqual([expect.stringContaining('incompatible key usage')]);
    },
  );

  it.each([
    [['server', 'client'], 'server'],
    [['server'], undefined],
  ] as const)(
    'that is probed gets a certificate with the usages %j only if a client may use it',
    async (usages, name) => {
      install(await authority.issue({ ...THIS_SIDE, usages }));
      const { handshaker } = await TestListener.open();
      const other = createTlsServer({
        ...(await authority.issue(THIS_SIDE)),
        requestCert: true,
        rejectUnauthorized: false,
      });
      cleanups.push(() => other.close());
      await once(other.listen(0, '127.0.0.1'), 'listening');
      const socket = handshaker.probe({ port: (other.address() as { readonly port: number }).port, host: '127.0.0.1' });
      cleanups.push(() => socket.destroy());
      const [accepted] = (await once(other, 'secureConnection')) as [TLSSocket];
      accepted.on('error', () => {});
      expect(accepted.getPeerCertificate().subject?.CN).toBe(name);
    },
  );

  it('must have an allowed name and a certificate that is not revoked', async () => {
    const only = (name: string) =>
      ({ allowedNames: { kind: 'common name', names: [name] }, checkAddress: false, identifiesUsers: true }) as const;
    expect(await greeting((await TestListener.open({ side: only('server') })).dialOut())).toBe('server');
    expect(await greeting((await TestListener.open({ side: only('member') })).dialOut())).toBe('closed');
    const own = await authority.issue(THIS_SIDE);
    install(own);
    const listener = await TestListener.open();
    const open = listener.dialOut();
    expect(await greeting(open)).toBe('server');
    const connectionClosed = closed(open);
    writeFileSync(at('crl'), await authority.revocationList([own.serial]));
    await listener.reloadFiles();
    await connectionClosed;
    expect(await greeting(listener.dialOut())).toBe('closed');
  });
});
