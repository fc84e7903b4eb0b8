/** A learner may be meant to stay one, such as a standby at another site. */
import { riskOfPromoting } from '../membership/reconfiguration.js';
import { type Action, type Facts, type MemberFacts, votersOf } from './facts.js';

/** No tool is about to promote a rebuilt voter, and the cluster survives one failure less until it votes. */
const REBUILT_AFTER_MS = 5000;

/** Promotes one learner that has been ready for long enough that a tool which promotes it has had its turn. */
export function decidePromotion(facts: Facts): readonly Action[] {
  const { promoteLearnersAfterMs, promotesAllLearners } = facts;
  if (facts.office === undefined || promoteLearnersAfterMs === 0) return [];
  const voters = votersOf(facts);
  const coming = facts.members.filter((each) => each.isLearner && each.autoPromote && !each.isRebuiltVoter).length;
  const isEven = (voters.length + facts.returningVoters + coming) % 2 === 0;
  const isDue = ({ isLearner, autoPromote, promoteIfEven, isRebuiltVoter, isReadyToVote }: MemberFacts): boolean =>
    isLearner &&
    (promotesAllLearners || autoPromote === true || (promoteIfEven === true && isEven)) &&
    isReadyToVote?.value === true &&
    isReadyToVote.steadyMs >= (isRebuiltVoter && !promotesAllLearners ? REBUILT_AFTER_MS : promoteLearnersAfterMs);
  const due = facts.members.find(isDue);
  return due === undefined || riskOfPromoting({ voters }) !== undefined ? [] : [{ kind: 'promote', id: due.id }];
}
