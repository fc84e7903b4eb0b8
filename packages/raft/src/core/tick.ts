import { NO_NODE } from '../types.js';
import { campaign } from './campaign.js';
import { roundContext } from './pending-reads.js';
import { sendHeartbeats } from './replicate.js';
import { becomeFollower } from './roles.js';
import type { State } from './state.js';
import { handOverWhenRemoved } from './transfer.js';

/** Advances the logical clock by one tick. */
export function tick(state: State): void {
  state.electionElapsed++;
  if (state.leader !== NO_NODE) state.campaignsSinceExit = Number.POSITIVE_INFINITY;
  if (state.role === 'leader') tickLeader(state);
  else if (state.electionElapsed >= state.electionTimeout && state.promotable) {
    state.electionElapsed = 0;
    // A new random timeout, so that a split vote does not repeat (§5.2).
    state.drawElectionTimeout();
    state.campaignsSinceExit++;
    campaign(state, 'timeout');
  }
}

function tickLeader(state: State): void {
  if (state.electionElapsed >= state.options.electionTicks) {
    state.electionElapsed = 0;
    if (state.options.checkQuorum && !state.tracker.takeQuorumActive(state.id)) {
      // The other members may have a newer leader; this one must stop serving requests (dissertation §6.2).
      becomeFollower(state, state.term, NO_NODE);
      return;
    }
    // The transfer has timed out: accept proposals again (dissertation §3.10).
    state.transferTarget = NO_NODE;
    handOverWhenRemoved(state);
  }
  if (++state.heartbeatElapsed >= state.options.heartbeatTicks) {
    state.heartbeatElapsed = 0;
    sendHeartbeats(state, roundContext(state.reads.openRound));
  }
}
