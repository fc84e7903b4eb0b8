import { readFile } from 'node:fs/promises';
import { Agent as HttpsAgent } from 'node:https';
import { homedir } from 'node:os';
import { S3Client, type S3ClientConfig } from '@aws-sdk/client-s3';
import { decodeSecret } from '@kontiki/daemon/flags';
import { pemText } from '@kontiki/daemon/tls';
import { systemResolver } from '@kontiki/std/node';
import { loadSharedConfigFiles, parseKnownFiles } from '@smithy/core/config';
import { BackupError } from '../errors.js';

export interface S3Settings {
  /** Default: that of the variables and files of AWS's tools, or else Amazon S3. */
  readonly endpoint?: string;
  /** `path`, `virtual` or `auto`. Default: that of the profile, or else `auto`. */
  readonly addressingStyle?: string;
  /** Whether the metadata service of the machine or its container may be asked for credentials and the region. */
  readonly usesMetadataService: boolean;
  /** Ends all requests. */
  readonly signal?: AbortSignal | undefined;
}

export type S3Sender = Pick<S3Client, 'send'>;

type Profiles = Awaited<ReturnType<typeof parseKnownFiles>>;
type Profile = Profiles[string];

/** What can be renewed while a process runs. */
interface Files {
  readonly profiles: Profiles;
  readonly ca: string | undefined;
}

/** Of each request, unless `AWS_MAX_ATTEMPTS` says otherwise. */
const MAX_ATTEMPTS = 8;
const CONNECT_TIMEOUT_MS = 10_000;
/** A connection on which nothing arrives for this long is given up. */
export const SILENCE_MS = 60_000;
const CONTAINER_VARIABLES = ['AWS_CONTAINER_CREDENTIALS_RELATIVE_URI', 'AWS_CONTAINER_CREDENTIALS_FULL_URI'];

/**
 * A client with the settings of the variables, files and web identity of AWS's tools. Each request has the credentials
 * and CAs that the files have at that time; the endpoint stays. It changes the environment of the process, which is the
 * only setting that reaches all parts of the library.
 * @throws BackupError `REFUSED`, as its requests do
 */
export async function createS3Client(settings: S3Settings): Promise<S3Sender> {
  const { env } = process;
  // A Kubernetes Secret that was created from files passes their final newlines on.
  for (const [name, value = ''] of Object.entries(env)) if (name.startsWith('AWS_')) env[name] = decodeSecret(value);
  if (!settings.usesMetadataService) {
    env['AWS_EC2_METADATA_DISABLED'] = 'true';
    for (const name of CONTAINER_VARIABLES) delete env[name];
  }
  const first = await readFiles(settings);
  const config = await configOf(settings, first.profiles[profileName()] ?? {});
  const create = async (files: Files): Promise<{ readonly of: string; readonly client: S3Client }> => {
    const timeouts = { connectionTimeout: CONNECT_TIMEOUT_MS, socketTimeout: SILENCE_MS };
    const { lookup } = systemResolver;
    const agents = await agentsOf(files.ca);
    // With `Expect: 100-continue`, the agent for a proxy without a tunnel would send the header twice.
    const transport = {
      requestHandler: { ...timeouts, httpAgent: { lookup }, httpsAgent: { lookup }, ...agents },
      ...(agents && { expectContinueHeader: false }),
    };
    return { of: JSON.stringify(files), client: new S3Client({ ...config, ...transport }) };
  };
  let current = await create(first);
  const send = async (command: Parameters<S3Client['send']>[0]): Promise<unknown> => {
    // A client keeps credentials without a date of expiry for ever.
    const files = await readFiles(settings);
    if (JSON.stringify(files) !== current.of) current = await create(files);
    return current.client.send(command, settings.signal && { abortSignal: settings.signal });
  };
  return { send } as S3Sender;
}

/** Makes later clients use the keys and the endpoint of a backup service. Its proxies and files are another machine's. */
export function useServiceVariables(variables: Readonly<Record<string, string>>): void {
  if ('AWS_ACCESS_KEY_ID' in variables)
    for (const name of ['AWS_PROFILE', 'AWS_SESSION_TOKEN']) delete process.env[name];
  for (const [name, value] of Object.entries(variables))
    if (name.startsWith('AWS_') && !/_(?:FILE|BUNDLE)$/.test(name)) process.env[name] = value;
}

const profileName = (): string => process.env['AWS_PROFILE'] || 'default';

async function readFiles({ usesMetadataService }: S3Settings): Promise<Files> {
  const { env } = process;
  const profiles = await parseKnownFiles({ ignoreCache: true });
  const hasKeys = !env['AWS_PROFILE'] && env['AWS_ACCESS_KEY_ID'] && env['AWS_SECRET_ACCESS_KEY'];
  if (!usesMetadataService && !hasKeys) checkProfile(profiles, profileName());
  const path = env['AWS_CA_BUNDLE'] || profiles[profileName()]?.['ca_bundle'];
  return { profiles, ca: path ? await readCaBundle(path) : undefined };
}

async function readCaBundle(path: string): Promise<string> {
  const refused = (reason: string): BackupError =>
    new BackupError('REFUSED', `the CA bundle ${path} ${reason}: check AWS_CA_BUNDLE, or ca_bundle in the profile`);
  const text = await readFile(path.replace(/^~(?=\/)/, homedir)).then(pemText, ({ code }: NodeJS.ErrnoException) => {
    throw refused(`cannot be read (${code})`);
  });
  if (!text.includes('-----BEGIN CERTIFICATE-----')) throw refused('has no certificate in PEM format');
  return text;
}

async function configOf(settings: S3Settings, profile: Profile): Promise<S3ClientConfig> {
  const { env } = process;
  const url = settings.endpoint || (await configuredEndpoint(profile));
  const style = settings.addressingStyle || profile['s3.addressing_style'] || 'auto';
  if (!['auto', 'path', 'virtual'].includes(style)) {
    throw new BackupError('REFUSED', `the addressing style of S3 must be auto, path or virtual, not ${style}`);
  }
  // The library does not know AWS_DEFAULT_REGION, and asks the metadata service if it finds no region.
  const hasRegion =
    env['AWS_REGION'] || profile['region'] || (settings.usesMetadataService && !env['AWS_DEFAULT_REGION']);
  return {
    // Other services than Amazon's seldom have a name for each bucket, or care about the region.
    ...(url ? { endpoint: url } : { followRegionRedirects: true }),
    forcePathStyle: style === 'auto' ? Boolean(url) : style === 'path',
    ...(hasRegion ? {} : { region: env['AWS_DEFAULT_REGION'] || 'us-east-1' }),
    ...(env['AWS_MAX_ATTEMPTS'] || profile['max_attempts'] ? {} : { maxAttempts: MAX_ATTEMPTS }),
    // The mode `auto` asks the metadata service.
    defaultsMode: 'standard',
    // Many services reject the newer checksums. Requests have Content-MD5, and files their SHA-256.
    requestChecksumCalculation: 'WHEN_REQUIRED',
    responseChecksumValidation: 'WHEN_REQUIRED',
  };
}

/** In the order of AWS's tools. The library would find it too, but then name the bucket in the host. */
async function configuredEndpoint(profile: Profile): Promise<string | undefined> {
  const { env } = process;
  const ignores = env['AWS_IGNORE_CONFIGURED_ENDPOINT_URLS'] || profile['ignore_configured_endpoint_urls'];
  if (ignores === 'true') return undefined;
  const { configFile } = await loadSharedConfigFiles();
  const ofService = configFile[`services.${profile['services']}`]?.['s3.endpoint_url'];
  return env['AWS_ENDPOINT_URL_S3'] || env['AWS_ENDPOINT_URL'] || ofService || profile['endpoint_url'];
}

/** @returns undefined if those of the library will do */
async function agentsOf(ca: string | undefined): Promise<object | undefined> {
  const hasProxy = Object.entries(process.env).some(([name, value]) => /^https?_proxy$/i.test(name) && value);
  if (!hasProxy)
    return ca === undefined
      ? undefined
      : { httpsAgent: new HttpsAgent({ keepAlive: true, ca, lookup: systemResolver.lookup }) };
  const agent = new (await import('./s3-proxy.js')).ProxyAgent(ca);
  return { httpAgent: agent, httpsAgent: agent };
}

/** The library asks the metadata service for such a profile, whatever the environment says. */
function checkProfile(profiles: Profiles, first: string): void {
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
