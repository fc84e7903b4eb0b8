/** A member's flags, its configuration file, and the checks of their values. kontikid and kontikictl both use them. */
export {
  FEATURE_GATES,
  type FeatureGate,
  type FeatureGateSettings,
  resolveFeatureGates,
  type StageGate,
  stageOf,
} from './feature-gates.js';
export { decodeConfigText, MAX_CONFIG_BYTES, readConfigFile } from './file.js';
export { kebabCase } from './file-keys.js';
export type { Flag, FlagGroup } from './flag.js';
export { REMOVED_FLAGS } from './flags/removed.js';
export { flagsWithoutEffect } from './flags/without-effect.js';
export {
  envName,
  FLAGS,
  type FlagName,
  type FlagValues,
  findFlag,
  flagNames,
  IGNORED_FLAGS,
  impliedValue,
  OLD_GATE_FLAGS,
  OLD_NAMES,
} from './flags.js';
export { type Merged, merge } from './merge.js';
export { addSetting, printable, type Settings, type Warning, withoutEffect } from './settings.js';
export {
  type CompactionPolicy,
  compactionPolicy,
  JOURNAL,
  lacksAdvertisedUrls,
  logOutputs,
  logRotation,
  retentionWarnings,
  valuesProblem,
} from './validate.js';
