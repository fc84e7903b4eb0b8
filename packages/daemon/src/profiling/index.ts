/** The routes below `/debug/pprof/`. */
export { openProfiles, type Profiles } from './profiles.js';
