import type { Logger } from '@kontiki/std';
import type { CreateGrpcEngine } from '../grpc/engine.js';
import type { GrpcJs } from './call.js';
import { GrpcJsServer } from './server.js';

const PACKAGE = '@grpc/grpc-js';
/** Of version 1, as in the `peerDependencies` of `kontiki`. An installation from git has none that could be checked. */
const MIN_MINOR = 14;

const REMEDY =
  `Run "npm install ${PACKAGE}@1" where you have installed Kontiki, with --global if Kontiki is global. ` +
  'In a checkout, run "npm run build". ' +
  'For the container image, run that npm install in an empty folder, and mount or copy its node_modules to /node_modules';

export interface LoadOptions {
  readonly logger: Logger;
  /** Responses above a quarter of it are refused, because grpc-js has each in memory twice. Default: no budget. */
  readonly memoryBudgetBytes?: number | undefined;
  /** Default: that of this file. */
  readonly require?: (name: string) => unknown;
}

/**
 * Loads grpc-js, by a `require` that bundlers do not follow: programs without the package can bundle the server.
 * @throws Error that says how to install the package
 */
export function loadGrpcJs(options: LoadOptions): CreateGrpcEngine {
  const {
    logger,
    memoryBudgetBytes = Number.POSITIVE_INFINITY,
    // webpack replaces the call of an imported `createRequire` with `undefined`.
    require: load = process.getBuiltinModule('node:module').createRequire(import.meta.url),
  } = options;
  const needs = `--grpc-engine=grpc-js needs the package ${PACKAGE} 1.${MIN_MINOR} or a later 1.x`;
  let version: string;
  try {
    ({ version } = load(`${PACKAGE}/package.json`) as { version: string });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'MODULE_NOT_FOUND') throw error;
    // Node's error, as a cause, would only add the paths of our own files to the message.
    throw new Error(`${needs}, which is not installed. ${REMEDY}`);
  }
  const [major, minor = 0] = version.split('.').map(Number);
  if (major !== 1 || minor < MIN_MINOR) throw new Error(`${needs}, but ${version} is installed. ${REMEDY}`);
  const grpc = load(PACKAGE) as GrpcJs;
  logger.info('serving gRPC with grpc-js', { version });
  return (engine) => new GrpcJsServer(grpc, engine, Math.floor(memoryBudgetBytes / 4));
}
