/**
 * The options of a recipe's watch. After a reconnect or a compaction it continues with a `reset` event, so a
 * recipe must be able to decide from the current state alone.
 */
export const FOLLOW_STATE = { onCompacted: 'resync', stateOnly: true } as const;
