import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { repositoryRoot } from '@kontiki-tools/harness';

/** The version of Node in the container image, as npm accepts it. */
export function imageNodeVersion(): string {
  const version = /^ARG NODE_VERSION=(\S+)/m.exec(readFileSync(join(repositoryRoot, 'Dockerfile'), 'utf8'))?.[1];
  if (version === undefined) throw new Error('the Dockerfile has no default for NODE_VERSION');
  return version;
}
