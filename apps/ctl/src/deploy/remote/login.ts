import { once } from 'node:events';
import { READY, reportSlowLogin, type SshTarget, startSsh, UnreachableError } from './ssh.js';

export interface Login extends AsyncDisposable {
  readonly target: SshTarget;
}

/** Keeps a connection open for tunnels. It needs neither root nor the machine's lock. @throws UnreachableError */
export async function logIn(target: SshTarget, report: (text: string) => void): Promise<Login> {
  const ssh = startSsh(target, 'yes', `sh -c 'echo ${READY}; read line'`);
  const endReport = reportSlowLogin(ssh, target.machine, report);
  let [output, errors] = ['', ''];
  ssh.stderr.on('data', (text: string) => {
    errors += text.replaceAll('\r', '');
  });
  const closed = once(ssh, 'close').catch((error: Error) => {
    errors = `${error.message}: install the OpenSSH client`;
  });
  await new Promise<void>((resolve, reject) => {
    ssh.stdout.on('data', (chunk: Buffer) => {
      output += chunk.toString('latin1');
      if (output.includes(READY)) resolve();
    });
    void closed.then(() => reject(new UnreachableError(errors.trim() || 'the SSH connection has ended')));
  }).finally(endReport);
  return {
    target,
    [Symbol.asyncDispose]: async () => {
      // After the end of its input, it would wait for tunnels that are still open.
      ssh.kill();
      ssh.stdin.end();
      await closed;
    },
  };
}
