export { openProfiles } from '../profiling/main.js';
