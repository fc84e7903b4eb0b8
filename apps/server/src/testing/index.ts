/**
 * `startTestMember`: a real member in a test suite.
 *
 * @packageDocumentation
 */

export { ManualClock } from '@kontiki/std/testing';
export { startTestMember, type TestMember } from './test-member.js';
