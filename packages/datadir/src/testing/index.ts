/** The offline tools on any file system, for tests on simulated disks. */
export { type Host, nodeHost } from '../offline/host.js';
export { repairFiles } from '../offline/repair.js';
export { restoreOn } from '../offline/restore-snapshot.js';
export { verifyFiles } from '../offline/verify-directory.js';
