import { expect, it } from 'vitest';
import { commandReference } from './reference.js';

it('keeps docs/reference/kontikictl.md current (`vitest -u` rewrites it)', async () => {
  await expect(commandReference()).toMatchFileSnapshot('../../../../docs/reference/kontikictl.md');
});
