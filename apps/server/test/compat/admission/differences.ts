/** Where Kontiki answers differently from etcd. The reasons are in docs/reference/certificates.md, "Differences from etcd". */
import { NO_CONNECTION, SERVED } from './caller.js';
import { has, type Setup } from './setups.js';
import type { Question } from './survey.js';

export interface Comparison extends Question {
  readonly setup: Setup;
  readonly etcd: string;
  readonly kontiki: string;
  /** What etcd answers to the same credentials on another way in. */
  etcdAt(way: string): string | undefined;
}

export interface Difference {
  readonly title: string;
  /** Only these may explain a request that Kontiki serves and etcd does not. */
  readonly serves?: true;
  explains(comparison: Comparison): boolean;
}

const sideOf = ({ way, setup }: Comparison): Setup['peer' | 'client'] =>
  way.startsWith('peer') ? setup.peer : setup.client;
const withoutCode = (answer: string): string => answer.slice(answer.indexOf('etcdserver: '));

export const DIFFERENCES: readonly Difference[] = [
  {
    title: 'a trusted CA is enforced beside a self-signed certificate',
    explains(each) {
      const untrusted = ['none', 'another CA', 'expired'];
      if (/^(peer|metrics)/.test(each.way)) untrusted.push('another address');
      return (
        sideOf(each).mode === 'auto+ca+auth' && untrusted.includes(each.certificate) && each.kontiki === NO_CONNECTION
      );
    },
  },
  {
    title: 'a certificate without a common name is anonymous, also that of a gRPC proxy',
    explains: ({ setup, way, certificate, login, etcd, kontiki }) =>
      setup.client.mode === 'tls+ca+auth' &&
      (certificate === 'no name' || way.startsWith('grpc-proxy')) &&
      login === 'none' &&
      (etcd === SERVED || /permission denied|user name not found/.test(etcd)) &&
      kontiki.endsWith('user name is empty'),
  },
  {
    title: 'a certificate with the name of no user renews no lease',
    explains: ({ setup, way, certificate, login, kontiki }) =>
      has(setup.client.mode, 'auth') &&
      way === 'client keep alive' &&
      ['unknown name', 'unlisted names'].includes(certificate) &&
      login === 'none' &&
      kontiki === '7 etcdserver: permission denied',
  },
  {
    title: 'a gRPC proxy passes on the status code of a refusal',
    explains: ({ way, etcd, kontiki }) =>
      way.startsWith('grpc-proxy') && etcd.includes('etcdserver: ') && withoutCode(etcd) === withoutCode(kontiki),
  },
  {
    title: 'a gRPC proxy is healthy while authentication is enabled',
    serves: true,
    explains: ({ way, etcd, kontiki }) =>
      way === 'grpc-proxy /health' && /^HTTP 503 .*user name is empty/.test(etcd) && kontiki === SERVED,
  },
  {
    title: 'with allowed names the gateway of etcd cannot reach its own server; ours serves whom gRPC serves',
    serves: true,
    explains({ setup, way, etcd, kontiki, etcdAt }) {
      const overGrpc = etcdAt(way.replace('http', 'client').replace('WebSocket', 'watch'));
      return (
        setup.client.allowed !== 'any' &&
        etcd.includes('handshake failed: client certificate authentication failed') &&
        (kontiki === SERVED) === (overGrpc === SERVED)
      );
    },
  },
];
