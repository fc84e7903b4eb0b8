// Runs the example that the first argument names, as if it had been started itself: npm run example NAME
import { fileURLToPath } from 'node:url';

const main = new URL(`${process.argv[2]}/src/main.ts`, import.meta.url);
process.argv.splice(1, 2, fileURLToPath(main));
await import(main.href);
