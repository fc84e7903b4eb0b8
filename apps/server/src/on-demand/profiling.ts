export { openProfiles } from '@kontiki/daemon/profiling';
