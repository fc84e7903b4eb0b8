/**
 * The Kontiki server as a library: `startMember` runs a member in your own process.
 *
 * @packageDocumentation
 */

export { openLogger, type ServerLogger } from '@kontiki/daemon/log';
export type { ServerOptions } from './config/options.js';
export { parseCommandLine } from './config/parse.js';
export { Member, startMember } from './embed/member.js';
export { type MemberOptions, MemberOptionsError } from './embed/member-options.js';
export { Server } from './server/server.js';
