export interface WelcomeOptions {
  readonly version: string;
  /** The first one at which clients reach this member. */
  readonly clientUrl: string;
  readonly dataDirectory: string;
  /** Whether the web console is served. */
  readonly hasConsole: boolean;
  /** How to call `kontikictl` from the working directory. */
  readonly kontikictl: string;
}

/** Shown on a terminal when the server is ready: its address, and commands to try. */
export function welcomeText({ version, clientUrl, dataDirectory, hasConsole, kontikictl }: WelcomeOptions): string {
  const ready = `Kontiki ${version} is ready at ${clientUrl}. Its data is in ${dataDirectory}; Ctrl-C stops it.`;
  // A server with TLS also needs certificates, which only the operator knows.
  if (!clientUrl.startsWith('http://')) return `\n${ready}\n\n`;
  const isDefault = /^http:\/\/(localhost|127\.0\.0\.1):2379$/.test(clientUrl);
  const command = isDefault ? kontikictl : `${kontikictl} --endpoints=${clientUrl}`;
  return [
    '',
    `${ready} Try in another terminal:`,
    '',
    `  ${command} put greeting hello`,
    `  ${command} get greeting`,
    `  curl ${clientUrl}/readyz`,
    ...(hasConsole ? ['', `Or open ${clientUrl}/console/ in a browser.`] : []),
    '',
    '',
  ].join('\n');
}
