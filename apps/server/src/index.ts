/**
 * The Kontiki server as a library: `startMember` runs a member in your own process.
 *
 * @packageDocumentation
 */

export { Member, startMember } from './embed/member.js';
export { type MemberOptions, MemberOptionsError } from './embed/member-options.js';
