/** The messages of an error and its causes, without a system error that the message before it describes. */
export function errorText(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  const { message, cause } = error;
  return cause === undefined || describes(message, cause) ? message : `${message}: ${errorText(cause)}`;
}

/** Whether `message` has the words of the system error, such as `permission denied` for EACCES. */
function describes(message: string, cause: unknown): boolean {
  // `EACCES: permission denied, open '/x'`, `listen EADDRINUSE: address already in use 127.0.0.1:1`
  const words = /\bE[A-Z\d]+: ([a-z ]+)/.exec((cause as Partial<Error> | null)?.message ?? '')?.[1]?.trim();
  return words !== undefined && message.includes(words);
}
