import { createSocket } from 'node:dgram';
import { once } from 'node:events';

export interface NameServer {
  /** For `dns.setServers`. */
  readonly address: string;
  close(): void;
}

const HEADER_BYTES = 12;
const TARGET = Buffer.from('\x09localhost\0', 'latin1');

/** Starts a DNS server on loopback that knows one service: `localhost` at these ports. */
export async function startNameServer(service: string, ports: readonly number[]): Promise<NameServer> {
  const name = Buffer.from(
    `.${service}`.replace(/\.([^.]+)/g, (_, label) => String.fromCharCode(label.length) + label),
  );
  const socket = createSocket('udp4');
  socket.on('message', (query, { port, address }) => {
    const nameEnd = query.indexOf(0, HEADER_BYTES);
    const records = query.subarray(HEADER_BYTES, nameEnd).equals(name) ? ports.map(srvRecord) : [];
    const header = Buffer.alloc(HEADER_BYTES);
    query.copy(header, 0, 0, 2);
    // A response; the name does not exist if there are no records.
    header.writeUInt16BE(records.length > 0 ? 0x8580 : 0x8583, 2);
    header.writeUInt16BE(1, 4);
    header.writeUInt16BE(records.length, 6);
    socket.send([header, query.subarray(HEADER_BYTES, nameEnd + 5), ...records], port, address);
  });
  socket.bind(0, '127.0.0.1');
  await once(socket, 'listening');
  return { address: `127.0.0.1:${socket.address().port}`, close: () => socket.close() };
}

function srvRecord(port: number): Buffer {
  // The name of the question, SRV, IN and 60 s; then the length, priority, weight and port.
  const head = Buffer.from('c00c002100010000003c'.padEnd(36, '0'), 'hex');
  head.writeUInt16BE(6 + TARGET.length, 10);
  head.writeUInt16BE(port, 16);
  return Buffer.concat([head, TARGET]);
}
