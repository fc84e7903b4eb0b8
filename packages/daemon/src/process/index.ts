/** Signals, systemd and the last words of a process. */
export { CleanupStack } from './cleanup-stack.js';
export { errorText } from './error-text.js';
export { exitOnOldNode, nodeVersionProblem } from './node-version.js';
export { shownCommandLine } from './shown-command-line.js';
export { shutDownOnSignal } from './shutdown.js';
export { SystemdNotifier } from './systemd.js';
