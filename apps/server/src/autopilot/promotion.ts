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
  const delayMsOf = ({ id, autoPromote, promoteIfEven, isRebuiltVoter }: MemberFacts): number => {
    if (promotesAllLearners) return promoteLearnersAfterMs;
    if (facts.wantedVoters?.includes(id)) return 0;
    if (!autoPromote && !(promoteIfEven && isEven)) return Number.POSITIVE_INFINITY;
    return isRebuiltVoter ? REBUILT_AFTER_MS : promoteLearnersAfterMs;
  };
  const isDue = (each: MemberFacts): boolean =>
    each.isLearner && each.isReadyToVote?.value === true && each.isReadyToVote.steadyMs >= delayMsOf(each);
  const due = facts.members.find(isDue);
  return due === undefined || riskOfPromoting({ voters }) !== undefined ? [] : [{ kind: 'promote', id: due.id }];
}
