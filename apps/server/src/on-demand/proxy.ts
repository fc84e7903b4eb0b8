export { proxyCommand } from '../proxy/main.js';
