/** The log and its files. */
export { defaultLogFormat } from './default-format.js';
export { LogSink } from './log-sink.js';
export type { LogTarget } from './log-target.js';
export { openLogger, type ServerLogger } from './logger.js';
export { type LoggingOptions, type LogLevel, type LogOutput, type LogRotationOptions, logLevel } from './options.js';
export { RotatingFile } from './rotating-file.js';
export { reasonOf, type WarningReason, withReason } from './warning-reason.js';
