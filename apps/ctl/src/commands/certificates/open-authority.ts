import { existsSync } from 'node:fs';
import { Authority, type AuthoritySource } from '../../certificates/authority.js';
import { isSelfSigned, titleOf } from '../../certificates/chain.js';
import { type ClusterFolder, shellWord } from '../../certificates/cluster-folder.js';
import type { Invocation } from '../../command-line/command.js';
import { badArguments } from '../../exit.js';

/** The CA of `--ca-cert` and `--ca-key`. @param renewal  the command that renews it, if not the one for files */
export async function givenAuthority(invocation: Invocation, renewal?: string): Promise<Authority> {
  const [certFile, keyFile] = [invocation.flags.text('ca-cert'), invocation.flags.text('ca-key')];
  if (certFile === '' || keyFile === '') throw badArguments('an existing CA needs both --ca-cert and --ca-key');
  const [cert, key] = [certFile, keyFile].map(shellWord);
  const ofFiles = `kontikictl cert renew ${cert} --ca-cert ${cert} --ca-key ${key}`;
  return Authority.read({ ...dialogOf(invocation), certFile, keyFile, renewal: renewal ?? ofFiles });
}

/** The CA that a folder is to get: the one of the flags, or a new one. */
export async function nextAuthority(invocation: Invocation): Promise<Authority> {
  const { flags } = invocation;
  const dialog = dialogOf(invocation);
  if (!flags.isSet('ca-cert')) {
    return Authority.create({ ...dialog, renewal: 'kontikictl cert renew ca --valid-for TIME' });
  }
  const authority = await givenAuthority(invocation);
  const top = authority.chain.at(-1)!;
  if (!isSelfSigned(top)) {
    dialog.warn(
      `--ca-cert lacks the issuer of ${titleOf(top)}, and clients that use OpenSSL need the chain to the root`,
    );
  }
  return authority;
}

/** A CA of the folder. Default: the one that signs, whose key may be that of `--ca-key`. */
export async function folderAuthority(
  invocation: Invocation,
  folder: ClusterFolder,
  { number = folder.state.signer, keyFile = invocation.flags.text('ca-key') } = {},
): Promise<Authority> {
  const own = folder.at('ca', number, 'ca.key');
  if (keyFile === '' && !existsSync(own)) {
    throw new Error(`there is no ${own}: name the key with --ca-key, or if it is lost, see \`cert replace-ca\``);
  }
  return Authority.read({
    ...dialogOf(invocation),
    certFile: folder.at('ca', number, 'ca.crt'),
    keyFile: keyFile || own,
    crossSigned: await folder.crossSigned(number),
    renewal: folder.command('cert renew ca'),
  });
}

function dialogOf({ host }: Invocation): Pick<AuthoritySource, 'askPassphrase' | 'warn'> {
  return {
    askPassphrase: (prompt) => host.stdin.askSecret(prompt, 'stderr'),
    warn: (message) => host.stderr.write(`Warning: ${message}\n`),
  };
}
