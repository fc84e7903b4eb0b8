import type { TextId } from './en.js';
import { access } from './zh/access.js';
import { actions } from './zh/actions.js';
import { cluster } from './zh/cluster.js';
import { common } from './zh/common.js';
import { keys } from './zh/keys.js';
import { live } from './zh/live.js';
import { transfer } from './zh/transfer.js';

export const zh: Readonly<Record<TextId, string>> = {
  ...access,
  ...actions,
  ...cluster,
  ...common,
  ...keys,
  ...live,
  ...transfer,
};
