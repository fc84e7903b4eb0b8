import { endpointOf, serverNameOf, socketAddressOf } from '@kontiki/client/internal';

/**
 * An endpoint with the scheme and port that the client uses for it. `http://` stays plain, whatever certificates there
 * are. Invalid text is returned as it is, and fails when it is used.
 */
export function endpointUrl(text: string, hasTls: boolean): string {
  try {
    return endpointOf(text, hasTls && !text.startsWith('http://')).url;
  } catch {
    return text;
  }
}

export interface HttpTarget {
  readonly origin: string;
  readonly isTls: boolean;
  readonly socketPath: string | undefined;
}

/** Where to send HTTP requests for an endpoint. @throws EtcdError if it is invalid */
export function httpTargetOf(text: string, hasTls: boolean): HttpTarget {
  const endpoint = endpointOf(text, hasTls && !text.startsWith('http://'));
  const { url, isTls } = endpoint;
  const address = socketAddressOf(endpoint);
  if ('host' in address) return { origin: url, isTls, socketPath: undefined };
  return { origin: `${isTls ? 'https' : 'http'}://${serverNameOf(endpoint)}`, isTls, socketPath: address.path };
}
