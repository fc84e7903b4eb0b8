/** Responses by their URL. */
export type Preloaded = Map<string, Promise<Response>>;

/**
 * Requests what the preload links of the page name. The responses arrive while the settings are awaited, so the first frame that is not empty
 * shows the keys.
 */
export function requestPreloaded(): Preloaded {
  const links = [...document.querySelectorAll<HTMLLinkElement>('link[as=fetch]')];
  const preloaded = new Map(links.map(({ href }) => [href, fetch(href)]));
  // Who uses a response handles its error.
  for (const response of preloaded.values()) response.catch(() => {});
  return preloaded;
}

/** Creates a `fetch` that uses each of the responses once. */
export function createFetch(preloaded: Preloaded): typeof fetch {
  return (input, options) => {
    const { href } = new URL(String(input), document.baseURI);
    const response = preloaded.get(href);
    preloaded.delete(href);
    return response ?? fetch(input, options);
  };
}
