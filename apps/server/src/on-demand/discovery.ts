export { discoverCluster } from '../discovery/main.js';
