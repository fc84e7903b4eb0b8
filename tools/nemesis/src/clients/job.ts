import type { Client } from '@kontiki/client';
import type { Random } from '@kontiki/std';
import type { ClientsRecord } from './record.js';

/** What all tasks of a program in an interval share. */
export interface Job {
  /** The name of the program. */
  readonly name: string;
  readonly client: Client;
  readonly random: Random;
  readonly record: ClientsRecord;
  /** Returns false when the task must finish. */
  running(): boolean;
  /** Returns a unique number. */
  unique(): number;
}
