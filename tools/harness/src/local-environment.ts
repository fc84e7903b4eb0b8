/**
 * The environment for a program that connects only to the servers of a test. It omits the machine's extra CA certificates,
 * because Node parses them at every start, which can take longer than the rest of its start.
 */
export function localEnvironment(): NodeJS.ProcessEnv {
  return { ...process.env, NODE_EXTRA_CA_CERTS: undefined };
}
