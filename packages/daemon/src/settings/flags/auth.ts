import { valueTypes as type } from '../../flags/index.js';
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
  readonly 'audit-log-max-bytes': number;
}

export const authFlags: FlagTable<AuthFlags> = {
  'auth-token': flag(
    'Auth',
    type.text,
    'simple',
    '3.4',
    'Type of authentication token: simple, or jwt with its options, as in jwt,sign-method=RS256,pub-key=FILE,priv-key=FILE,ttl=5m',
  ),
  'bcrypt-cost': flagOrDefault(
    'Auth',
    type.withFallback(type.integerOrZero(4, 31), type.integer(0)),
    '10',
    '3.4',
    'Cost factor for hashing passwords with bcrypt, from 4 to 31; each increment doubles the time',
  ),
  'auth-token-ttl': flagOrDefault(
    'Auth',
    type.integer(0),
    '300',
    '3.4',
    'Lifetime of a simple token in seconds, counted from its last use',
  ),
  'initial-root-password-file': flag(
    'Auth',
    type.text,
    '',
    'Kontiki',
    'File with the password for the root user. If authentication is disabled at startup, the member sets this password and enables authentication before it serves clients',
  ),
  'audit-log': flag('Auth', type.text, '', 'Kontiki', 'Audit log file, with one line for each call; empty disables it'),
  'audit-log-keys': flag(
    'Auth',
    type.choice('plain', 'hashed', 'off'),
    'plain',
    'Kontiki',
    'How keys appear in the audit log: plain, hashed or off. Values are never logged',
  ),
  'audit-log-reads': flag('Auth', type.boolean, 'false', 'Kontiki', 'Include read-only calls in the audit log'),
  'audit-log-max-size': flag(
    'Auth',
    type.integer(1, 1_000_000),
    '100',
    'Kontiki',
    'Size in MiB at which the audit log is rotated',
  ),
  'audit-log-max-bytes': flag(
    'Auth',
    type.size,
    '0',
    'Kontiki',
    'Total size of the audit log, such as 1GiB, at which its oldest files are deleted; 0 keeps all',
  ),
};
