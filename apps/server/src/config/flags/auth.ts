import { valueTypes as type } from '@kontiki/daemon/flags';
import { type FlagTable, flag, flagOrDefault } from '../flag.js';

export interface AuthFlags {
  readonly 'auth-token': string;
  readonly 'bcrypt-cost': number;
  readonly 'auth-token-ttl': number;
  readonly 'initial-root-password-file': string;
  readonly 'audit-log': string;
  readonly 'audit-log-keys': 'plain' | 'hashed' | 'off';
  readonly 'audit-log-reads': boolean;
  readonly 'audit-log-max-size': number;
}

export const authFlags: FlagTable<AuthFlags> = {
  'auth-token': flag(
    'Auth',
    type.text,
    'simple',
    '3.4',
    'Type of the tokens issued after a login: simple, or signed tokens: jwt,sign-method=RS256,pub-key=FILE,priv-key=FILE,ttl=5m',
  ),
  'bcrypt-cost': flagOrDefault(
    'Auth',
    type.integerOrZero(4, 31),
    '10',
    '3.4',
    'Cost of hashing a password; one more doubles the time',
  ),
  'auth-token-ttl': flagOrDefault(
    'Auth',
    type.integer(0, 31_536_000),
    '300',
    '3.4',
    'Seconds after its last use at which a simple token expires',
  ),
  'initial-root-password-file': flag(
    'Auth',
    type.text,
    '',
    'Kontiki',
    'File with a password for root. If authentication is disabled at the start, the member sets this password and enables authentication before it serves clients',
  ),
  'audit-log': flag('Auth', type.text, '', 'Kontiki', 'Audit log file, with one line for each call; empty disables it'),
  'audit-log-keys': flag(
    'Auth',
    type.choice('plain', 'hashed', 'off'),
    'plain',
    'Kontiki',
    'How keys appear in the audit log; values never do',
  ),
  'audit-log-reads': flag('Auth', type.boolean, 'false', 'Kontiki', 'Include read-only calls in the audit log'),
  'audit-log-max-size': flag(
    'Auth',
    type.integer(1, 1_000_000),
    '100',
    'Kontiki',
    'Size in MiB at which the audit log is rotated',
  ),
};
