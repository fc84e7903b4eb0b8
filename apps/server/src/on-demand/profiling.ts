export { openProfiles } from '../../../../packages/daemon/src/profiling/profiles.js';
