import type { MessageId } from '@kontiki/transfer';
import { access } from './en/access.js';
import { actions } from './en/actions.js';
import { cluster } from './en/cluster.js';
import { common } from './en/common.js';
import { keys } from './en/keys.js';
import { live } from './en/live.js';

/** Texts of the console. `{name}` is replaced by a value. */
export const en: typeof access & typeof actions & typeof cluster & typeof common & typeof keys & typeof live = {
  ...access,
  ...actions,
  ...cluster,
  ...common,
  ...keys,
  ...live,
};

/** The English messages of an import are those of `kontikictl`. */
export type TextId = keyof typeof en | MessageId;
