import { t } from '../../../i18n/index.js';

/** The seconds that were typed; 0 for an empty field. @throws Error with a text for the user */
export function parseTtl(typed: string): number {
  if (!/^([1-9]\d{0,9})?$/.test(typed.trim())) throw new Error(t('key.badTtl'));
  return Number(typed);
}
