import { type ReadonlySignal, signal } from '@preact/signals';

/** What the page shows. It is kept in the URL, so that it can be linked to. */
export interface Route {
  readonly page: string;
  readonly params: Readonly<Record<string, string>>;
}

/** @param hash  `#/keys?key=a&rev=7`, as {@link formatRoute} returns it */
export function parseRoute(hash: string): Route {
  const [, page = '', query = ''] = /^#?\/?([^?]*)\??(.*)$/s.exec(hash) ?? [];
  return { page, params: Object.fromEntries(new URLSearchParams(query)) };
}

/** Leaves out empty parameters. */
export function formatRoute({ page, params }: Route): string {
  const query = new URLSearchParams(Object.entries(params).filter(([, value]) => value !== '')).toString();
  return `#/${page}${query === '' ? '' : `?${query}`}`;
}

/** The route in the address bar. */
export class Router {
  readonly #route = signal<Route>({ page: '', params: {} });

  constructor() {
    const read = (): void => {
      this.#route.value = parseRoute(location.hash);
    };
    addEventListener('hashchange', read);
    read();
  }

  get route(): ReadonlySignal<Route> {
    return this.#route;
  }

  /** Changes parameters of the current page; empty ones are removed. @param replace  without an entry in the history of the browser */
  set(params: Readonly<Record<string, string>>, replace = false): void {
    const { page, params: before } = this.#route.value;
    const route = parseRoute(formatRoute({ page, params: { ...before, ...params } }));
    this.#route.value = route;
    if (replace) history.replaceState(null, '', formatRoute(route));
    else history.pushState(null, '', formatRoute(route));
  }
}
