import type { Flag, Flags } from '../../command-line/flag.js';
import { badArguments } from '../../process/exit.js';

/** Of the commands that restore a data directory. */
export const bumpFlags: readonly Flag[] = [
  {
    name: 'bump-revision',
    type: 'uint',
    usage:
      'increase the restored revision by this amount; 0 keeps revisions and history (default: by the clock for one member, 1000000000 for several)',
  },
  {
    name: 'mark-compacted',
    type: 'bool',
    initial: true,
    usage: 'mark all history as compacted, as every --bump-revision above 0 does',
  },
];

/** @throws Exit if the two flags contradict each other */
export function checkBumpFlags(flags: Flags): void {
  const isBumped = !flags.isSet('bump-revision') || flags.number('bump-revision') > 0;
  if (!flags.isSet('mark-compacted') || flags.isOn('mark-compacted') === isBumped) return;
  throw badArguments(
    isBumped
      ? 'a raised revision is always marked as compacted: to keep the revisions and the history, pass --bump-revision 0'
      : '--bump-revision 0 keeps the history: leave out --mark-compacted',
  );
}
