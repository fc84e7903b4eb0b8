export { proxyCommand } from '../../../../packages/proxy/src/command.js';
