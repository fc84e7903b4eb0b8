import { readFileSync } from 'node:fs';

const FUNCTIONS = readFileSync(new URL('leaked-credential-checks.sh', import.meta.url), 'utf8');

/** After the set-up, whose `doctor` would report the different settings. */
const WITH_JWT = `openssl rand -hex 32 > jwt.key
for i in 2 3; do
  cp jwt.key cluster/m$i
  echo "auth-token: jwt,sign-method=HS256,priv-key=m$i/jwt.key,ttl=1h" >> cluster/m$i/config.yml
done
kontikictl cluster deploy`;

/** Commands that run before each heading: they check the previous section, and leak the credential of the next. */
const BEFORE: Readonly<Record<string, string>> = {
  'A password': `${FUNCTIONS}
${WITH_JWT}
kontikictl cert issue app --no-login
kontikictl user grant-role ann root
old_password=$password
leak_tokens`,

  'A token': `for i in 1 2 3; do shows 'authentication failed' log_in $i "$old_password"; done
tokens_are_refused
shows hello read_as cluster/alice
leak_tokens`,

  'The key of a client': `tokens_are_refused
shows '"token"' log_in 1 "$password"
cp -r cluster/alice old-alice; hold_connection old-alice 2379
cp -r cluster/admin old-admin; hold_connection old-admin 2379
(. old-alice/env; exec kontikictl watch greeting --rev 1) > watch-alice 2>&1 &
shows hello cat watch-alice`,

  'The key of a member': `shows 'permission denied' read_as old-alice
shows 'invalid auth token' cat watch-alice
shows hello read_as cluster/alice2
shows 'would log in again' kontikictl cert issue alice --role readers
copy_member old-member; hold_connection old-member 2380`,

  'The key of the CA': `kontikictl cert issue root --ca-cert cluster/ca/1/ca.crt --ca-key cluster/ca/1/ca.key
mv root forged; hold_connection forged 2379
for each in old-alice old-admin old-member forged; do
  shows '^0$' grep -c disconnected $each/connection
done`,

  'Certificates from elsewhere': `kontikictl cert issue alice --role readers
for each in old-alice old-admin old-member forged; do key_is_refused $each; done
tokens_are_refused
try_certificate cluster/app 'HTTP/\\S+ 200'
for each in alice alice2; do shows hello read_as cluster/$each; done`,
};

/** Adds checks to leaked-credential.md, and JWTs to the cluster that it continues. */
export function withRevocationChecks(markdown: string, name: string): string {
  if (name !== 'leaked-credential.md') return markdown;
  return Object.entries(BEFORE).reduce(
    (text, [heading, commands]) => insertBefore(text, `## ${heading}\n`, `\`\`\`sh\n${commands}\n\`\`\`\n\n`),
    // The watches are still connected with a certificate that has no name. This is what `finish` advises for them.
    insertBefore(markdown, '--lock-out alice', `--lock-out '""' `),
  );
}

export function insertBefore(markdown: string, mark: string, inserted: string): string {
  if (!markdown.includes(mark)) throw new Error(`the guide no longer has ${JSON.stringify(mark)}`);
  return markdown.replace(mark, () => inserted + mark);
}
