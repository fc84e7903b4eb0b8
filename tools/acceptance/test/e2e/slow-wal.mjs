/*
 * Preloaded into a member on Linux. Delays each write to `member/wal` by the milliseconds in the file `wal-delay` of its
 * working directory. A change of that file also applies to the writes that are waiting.
 */
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';

// The member changes its working directory after its start.
const delayFile = `${process.cwd()}/wal-delay`;
const { writev } = fs;
fs.writev = (fd, ...rest) => {
  const startMs = performance.now();
  const attempt = () => {
    const isSlow = fs.existsSync(delayFile) && fs.readlinkSync(`/proc/self/fd/${fd}`).includes('/member/wal/');
    if (isSlow && performance.now() - startMs < Number(fs.readFileSync(delayFile, 'utf8'))) setTimeout(attempt, 20);
    else writev(fd, ...rest);
  };
  attempt();
};
syncBuiltinESMExports();
