import { valueTypes as type } from '../../flags/index.js';
import { type Flag, flag } from '../flag.js';

function withoutEffect<T>(defaultValue: string, since: Flag<T>['since'], kind: Flag<T>['type'], reason: string) {
  return { ...flag('Member', kind, defaultValue, since, reason), withoutEffect: reason } as Flag<unknown>;
}

/** Flags of etcd that are accepted with any value and have no effect. A warning is logged. */
export const flagsWithoutEffect: ReadonlyMap<string, Flag<unknown>> = new Map([
  [
    'memory-mlock',
    withoutEffect(
      'false',
      '3.6',
      type.boolean,
      'the database is not mapped into memory, so there is nothing to lock; turn swap off instead',
    ),
  ],
  ['backend-bbolt-freelist-type', withoutEffect('map', '3.5', type.text, 'the database is not a bbolt file')],
]);
