import type { ClientRequest, Agent as HttpAgent } from 'node:http';
import { Agent as HttpsAgent } from 'node:https';
import { BlockList, isIP } from 'node:net';
import { systemResolver } from '@kontiki/std/node';
import { Agent, type AgentConnectOpts } from 'agent-base';
import { HttpProxyAgent } from 'http-proxy-agent';
import { HttpsProxyAgent } from 'https-proxy-agent';
import { BackupError } from '../errors.js';

const { Agent: PlainAgent } = process.getBuiltinModule('node:http');

/** The loopback of a proxy is another one. */
const LOOPBACK = /^(localhost|127\.\d+\.\d+\.\d+|::1)$/;

/** Sends each request to the proxy that `HTTPS_PROXY`, `HTTP_PROXY` and `NO_PROXY` name for its host, or directly. */
export class ProxyAgent extends Agent {
  readonly #tls: { readonly ca?: string };
  /** By scheme and proxy. */
  readonly #agents = new Map<string, HttpAgent>();

  /** @param ca  for services and proxies. Default: those of Node */
  constructor(ca: string | undefined) {
    const tls = ca === undefined ? {} : { ca };
    // The options of an agent become those of its requests, by which a tunnel gets them.
    super({ keepAlive: true, ...tls });
    this.#tls = tls;
  }

  /** @throws BackupError `REFUSED` for a proxy that is no URL of HTTP */
  override connect(_: ClientRequest, { secureEndpoint: isTls, host = '', port }: AgentConnectOpts): HttpAgent {
    const proxy = proxyOf(isTls ? 'https' : 'http', host.toLowerCase(), port);
    return this.#agents.getOrInsertComputed(`${isTls} ${proxy}`, () => this.#create(isTls, proxy));
  }

  #create(isTls: boolean, proxy: string | undefined): HttpAgent {
    const { lookup } = systemResolver;
    const options = { keepAlive: true, lookup, ...this.#tls };
    if (proxy === undefined) return isTls ? new HttpsAgent(options) : new PlainAgent(options);
    // The agent without a tunnel puts the whole URL only into the first request of a connection.
    return isTls ? new HttpsProxyAgent(proxy, options) : new HttpProxyAgent(proxy, { lookup, ...this.#tls });
  }
}

const variable = (name: string): string => process.env[name] || process.env[name.toUpperCase()] || '';

/** @returns undefined for a direct connection. @throws BackupError `REFUSED` */
export function proxyOf(scheme: string, host: string, port: number): string | undefined {
  const name = `${scheme}_proxy`;
  const exceptions = variable('no_proxy')
    .toLowerCase()
    .split(/[,\s]+/);
  if (variable(name) === '' || LOOPBACK.test(host) || exceptions.some((each) => covers(each, host, port)))
    return undefined;
  const url = variable(name).includes('://') ? variable(name) : `http://${variable(name)}`;
  if (/^https?:/.test(url) && URL.canParse(url)) return url;
  // The value may have a password.
  throw new BackupError('REFUSED', `${name.toUpperCase()} must be a URL with http:// or https://`);
}

/** @param entry  `*`, a range of addresses, or a host or a domain with or without a port */
function covers(entry: string, host: string, port: number): boolean {
  const [, network = '', bits] = /^(.+)\/(\d+)$/.exec(entry) ?? [];
  const version = isIP(network);
  if (version !== 0 && Number(bits) <= (version === 4 ? 32 : 128)) {
    const [range, family] = [new BlockList(), version === 4 ? 'ipv4' : 'ipv6'] as const;
    range.addSubnet(network, Number(bits), family);
    return range.check(host, family);
  }
  const suffix = `.${entry.replace(/^\*?\./, '')}`;
  return entry === '*' || (entry !== '' && [`.${host}`, `.${host}:${port}`].some((each) => each.endsWith(suffix)));
}
