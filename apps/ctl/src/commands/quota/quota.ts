import { valueTypes } from '@kontiki/daemon/flags';
import { kontiki } from '@kontiki/proto';
import { equals } from '@kontiki/std';
import type { Run } from '../../command-line/command.js';
import type { Flags } from '../../command-line/flag.js';
import { toBytes } from '../../formats/text.js';
import { badArguments, ExitCode } from '../../process/exit.js';
import { failedWith } from '../../session/error-kinds.js';
import { exitWith, withSession } from '../with-session.js';

const { methods } = kontiki.QuotasDefinition;

const fail = exitWith(ExitCode.Error, (message, error) =>
  failedWith(error, 'unimplemented')
    ? 'etcd has no prefix quotas: move this server to Kontiki, or name only Kontiki members in --endpoints'
    : message,
);

export const setQuota: Run = async (invocation) => {
  const prefix = toBytes(invocation.args[0]!);
  const limits = limitsOf(invocation.flags);
  await withSession(invocation, async ({ session, print, limited }) => {
    const { quotas, notEnforcedBy } = await session.call(methods.list, { checkMembers: true }, limited).catch(fail);
    const before = quotas.find(({ quota }) => equals(quota!.prefix, prefix))?.quota;
    await session.call(methods.set, { quota: { ...before, ...limits, prefix } }, limited).catch(fail);
    invocation.host.stderr.write(warningAbout(notEnforcedBy));
    print.show('quotaChange', { prefix, change: 'set' });
  });
};

export const listQuotas: Run = (invocation) =>
  withSession(invocation, async ({ session, print, limited }) => {
    const response = await session.call(methods.list, { checkMembers: true }, limited).catch(fail);
    print.show('quotaList', { response });
    if (response.quotas.length > 0) invocation.host.stderr.write(warningAbout(response.notEnforcedBy));
  });

export const deleteQuota: Run = (invocation) =>
  withSession(invocation, async ({ session, print, limited }) => {
    const prefix = toBytes(invocation.args[0]!);
    await session.call(methods.delete, { prefix }, limited).catch(fail);
    print.show('quotaChange', { prefix, change: 'deleted' });
  });

/** Only the limits that the command line names. */
function limitsOf(flags: Flags): Partial<kontiki.Quota> {
  const sizeOf = (name: string): number => {
    const parsed = valueTypes.size.parse(flags.text(name));
    if ('problem' in parsed) throw badArguments(`--${name}: ${parsed.problem}`);
    return parsed.value;
  };
  const limits = {
    ...(flags.isSet('max-bytes') && { maxBytes: sizeOf('max-bytes') }),
    ...(flags.isSet('max-keys') && { maxKeys: flags.number('max-keys') }),
    ...(flags.isSet('max-writes') && { maxWrites: flags.number('max-writes') }),
    ...(flags.isSet('max-write-bytes') && { maxWriteBytes: sizeOf('max-write-bytes') }),
  };
  if (Object.keys(limits).length > 0) return limits;
  throw badArguments('name a limit: --max-bytes, --max-keys, --max-writes or --max-write-bytes');
}

function warningAbout(members: readonly string[]): string {
  if (members.length === 0) return '';
  return `Warning: quotas do not limit the writes that clients send to ${members.join(', ')}. Upgrade these members to this release of Kontiki.\n`;
}
