/**
 * Describes why a file cannot be read, in Go's format and with a remedy: `open x.pem: no such file or directory`.
 *
 * @param error  of `node:fs`
 */
export function openProblem(error: unknown, path: string): string {
  const { code, message } = error as NodeJS.ErrnoException;
  if (code === 'EFBIG') return message;
  const reasons: Readonly<Record<string, string>> = {
    ENOENT: 'no such file or directory',
    EACCES: 'permission denied: the user that runs the server must be able to read it',
    EISDIR: 'is a directory, not a file',
  };
  return `open ${path}: ${reasons[code ?? ''] ?? message}`;
}
