import { existsSync } from 'node:fs';
import { readCertificates } from '@kontiki/daemon/tls';
import { shellWord } from '@kontiki/diagnosis/shell';
import { Authority, type AuthoritySource } from '../certificates/authority.js';
import { isSameAuthority, isSelfSigned, titleOf } from '../certificates/chain.js';
import type { ClusterFolder } from '../cluster-folder/cluster-folder.js';
import { intermediateRenewal } from '../cluster-folder/holder-files.js';
import type { Invocation } from '../command-line/command.js';
import { badArguments } from '../process/exit.js';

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
    const step =
      folder.state.trusted.length === 1
        ? 'start'
        : number === folder.state.trusted[0]
          ? 'switch'
          : number === folder.state.signer
            ? 'finish'
            : 'abort';
    const remedy = `name the key with --ca-key, or if it is lost: ${folder.command(`cert replace-ca ${step}`)}`;
    throw new Error(`there is no ${own}: ${remedy}`);
  }
  const certFile = folder.at('ca', number, 'ca.crt');
  const authority = await Authority.read({
    ...dialogOf(invocation),
    certFile,
    keyFile: keyFile || own,
    crossSigned: await folder.crossSigned(number),
    renewal: folder.command('cert renew ca'),
    intermediateRenewal: intermediateRenewal(folder),
  });
  // Members trust the first one.
  if ((await folder.authorityChain(number))[0]!.raw.equals(authority.certificate.raw)) return authority;
  throw new Error(
    `${certFile} must begin with the latest certificate of ${titleOf(authority.certificate)}: put that first`,
  );
}

/** The CA of `--ca-cert`, which must be a version of one that the folder trusts. */
export async function renewedAuthority(
  invocation: Invocation,
  folder: ClusterFolder,
): Promise<{ readonly number: number; readonly authority: Authority }> {
  const certFile = invocation.flags.text('ca-cert');
  const given = await readCertificates(certFile);
  for (const number of folder.state.trusted.toReversed()) {
    const [own, ...issuers] = await folder.authorityChain(number);
    if (!given.some((each) => isSameAuthority(each, own!))) continue;
    const keyFile = invocation.flags.text('ca-key') || folder.at('ca', number, 'ca.key');
    const renewal = folder.command('cert renew ca');
    const authority = await Authority.read({ ...dialogOf(invocation), certFile, keyFile, issuers, renewal });
    if (isSameAuthority(authority.certificate, own!)) return { number, authority };
    throw new Error(`${keyFile} is not the key of ${titleOf(own!)}`);
  }
  const remedy = `for another CA, run \`${folder.command('cert replace-ca start')}\` with --ca-cert and --ca-key`;
  throw new Error(`${certFile} has no certificate with the name and the key of this cluster's CA: ${remedy}`);
}

function dialogOf({ host }: Invocation): Pick<AuthoritySource, 'askPassphrase' | 'warn'> {
  return {
    askPassphrase: (prompt) => host.stdin.askSecret(prompt, 'stderr'),
    warn: (message) => host.stderr.write(`Warning: ${message}\n`),
  };
}
