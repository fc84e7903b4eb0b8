export { proxyCommand } from '@kontiki/proxy';
