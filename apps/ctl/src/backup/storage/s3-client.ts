import { S3Client } from '@aws-sdk/client-s3';
import { parseKnownFiles } from '@smithy/core/config';
import { BackupError } from '../errors.js';

export interface S3Settings {
  /** Default: that of the variables and files of AWS's tools, or else Amazon S3. */
  readonly endpoint?: string;
  /** Whether the metadata service of the machine or its container may be asked for credentials and the region. */
  readonly usesMetadataService: boolean;
}

/** Of each request, unless `AWS_MAX_ATTEMPTS` says otherwise. */
const MAX_ATTEMPTS = 8;
const CONNECT_TIMEOUT_MS = 10_000;
/** A connection on which nothing arrives for this long is given up. */
export const SILENCE_MS = 60_000;
const CONTAINER_VARIABLES = ['AWS_CONTAINER_CREDENTIALS_RELATIVE_URI', 'AWS_CONTAINER_CREDENTIALS_FULL_URI'];

/**
 * A client with the credentials of the variables, files and web identity of AWS's tools. It changes the environment of
 * the process, which is the only setting that reaches all parts of the library.
 * @throws BackupError `REFUSED`
 */
export async function createS3Client({ endpoint, usesMetadataService }: S3Settings): Promise<S3Client> {
  const { env } = process;
  // The version is pinned, so what later ones require is of no concern to users.
  env['AWS_SDK_JS_NODE_VERSION_SUPPORT_WARNING_DISABLED'] = 'true';
  const profiles = await parseKnownFiles({ ignoreCache: true });
  const profileName = env['AWS_PROFILE'] || 'default';
  const profile = profiles[profileName] ?? {};
  if (!usesMetadataService) {
    env['AWS_EC2_METADATA_DISABLED'] = 'true';
    for (const name of CONTAINER_VARIABLES) delete env[name];
    const hasKeys = !env['AWS_PROFILE'] && env['AWS_ACCESS_KEY_ID'] && env['AWS_SECRET_ACCESS_KEY'];
    if (!hasKeys) checkProfile(profiles, profileName);
  }
  const hasRegion = usesMetadataService || env['AWS_REGION'] || profile['region'];
  const url = endpoint || env['AWS_ENDPOINT_URL_S3'] || env['AWS_ENDPOINT_URL'] || profile['endpoint_url'];
  return new S3Client({
    // Other services than Amazon's seldom have a name for each bucket, or care about the region.
    ...(url ? { endpoint: url, forcePathStyle: true } : { followRegionRedirects: true }),
    ...(hasRegion ? {} : { region: env['AWS_DEFAULT_REGION'] || 'us-east-1' }),
    ...(env['AWS_MAX_ATTEMPTS'] || profile['max_attempts'] ? {} : { maxAttempts: MAX_ATTEMPTS }),
    // The mode `auto` asks the metadata service.
    defaultsMode: 'standard',
    // Many services reject the newer checksums. Requests have Content-MD5, and files their SHA-256.
    requestChecksumCalculation: 'WHEN_REQUIRED',
    responseChecksumValidation: 'WHEN_REQUIRED',
    requestHandler: { connectionTimeout: CONNECT_TIMEOUT_MS, socketTimeout: SILENCE_MS },
  });
}

/** The library asks the metadata service for such a profile, whatever the environment says. */
function checkProfile(profiles: Awaited<ReturnType<typeof parseKnownFiles>>, first: string): void {
  const names = new Set([first]);
  for (const name of names) {
    const { credential_source: source = 'Environment', source_profile: next } = profiles[name] ?? {};
    if (source !== 'Environment') {
      const message = `the profile ${name} takes its credentials from ${source}: allow that with --s3-metadata-service`;
      throw new BackupError('REFUSED', message);
    }
    if (next !== undefined) names.add(next);
  }
}
