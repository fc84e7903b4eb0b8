import { freePorts } from '../free-ports.js';
import { RigProgram } from './rig-program.js';

/** A port on loopback that leads to another one, as over a network. */
export interface DelayedLink {
  readonly port: number;
  close(): Promise<void>;
}

/** Unlike `PeerProxy`, it keeps to fractions of a millisecond, and takes no time from this process. */
export async function openDelayedLink(targetPort: number, roundTripMs: number): Promise<DelayedLink> {
  const port = (await freePorts(1))[0]!;
  const program = new RigProgram('delayed-link', [port, targetPort, Math.round(roundTripMs * 500)]);
  await program.readLine();
  return { port, close: () => program.close() };
}
