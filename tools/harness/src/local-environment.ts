/**
 * The environment for a program that connects only to the servers of a test. It omits the machine's extra CA certificates,
 * because Node parses them at every start, which can take longer than the rest of its start.
 */
export function localEnvironment(): NodeJS.ProcessEnv {
  return { ...process.env, NODE_EXTRA_CA_CERTS: undefined };
}

/** The environment for a package manager. It restores the extra CA certificates, which `vitest.config.ts` hides. */
export function registryEnvironment(): NodeJS.ProcessEnv {
  const { env } = process;
  return { ...env, NODE_EXTRA_CA_CERTS: env['NODE_EXTRA_CA_CERTS'] || env['KONTIKI_REGISTRY_CA_CERTS'] };
}
