import type { Run } from '../../command-line/command.js';
import { editKey } from '../../keys/edit-key.js';
import { badArguments } from '../../process/exit.js';
import { withSession } from '../with-session.js';

export const edit: Run = async (invocation) => {
  const [name, ...more] = invocation.args;
  if (name === undefined || name === '' || more.length > 0) throw badArguments('edit takes one key');
  const { host } = invocation;
  await withSession(invocation, async ({ session, limited }) => {
    const revision = await editKey(name, { session, limited, host });
    host.stdout.write(
      revision === undefined ? `${name} is unchanged\n` : `${name} was written at revision ${revision}\n`,
    );
  });
};
