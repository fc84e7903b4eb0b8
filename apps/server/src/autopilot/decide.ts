import { decideAlarms } from './alarms.js';
import { type Action, type Facts, majority } from './facts.js';
import { decideLeadership } from './leadership.js';
import { decidePromotion } from './promotion.js';

/** Everything that a member does unasked about alarms, leadership and learners. */
export function decide(facts: Facts): readonly Action[] {
  return [...decideAlarms(facts), ...decideLeadership(facts), ...decidePromotion(facts)];
}

/**
 * The trouble for which clients should use another member. Corrupt data always counts; other trouble only while a
 * majority of the voters is better off, because clients need a member even if all stall or are full.
 */
export function reasonsToAvoid(facts: Facts): Facts['trouble'] {
  return facts.trouble.filter((kind) => kind === 'corruption' || majority(facts, kind) === 'healthy');
}
