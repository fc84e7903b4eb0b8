import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import { Agent, request } from 'node:https';
import { text } from 'node:stream/consumers';

/** The fields of Kubernetes' objects and lists that are used here. */
export interface ApiObject {
  readonly metadata: { readonly name: string; readonly resourceVersion: string; readonly continue?: string };
  readonly items: readonly ApiObject[];
  readonly spec?: { readonly nodeName?: string };
  /** Of a Status. */
  readonly message?: string;
}

export interface ApiEvent {
  readonly type: 'ADDED' | 'MODIFIED' | 'DELETED' | 'ERROR';
  readonly object: ApiObject;
}

/** Less than the objects of a run, so that lists have several pages. */
const PAGE_SIZE = 50;

/** Sends requests to an API server. For many objects, where a process of kubectl for each would be too slow. */
export class ApiClient {
  readonly #url: string;
  readonly #token: string;
  readonly #agent: Agent;

  constructor(url: string, { ca, token }: { readonly ca: string; readonly token: string }) {
    this.#url = url;
    this.#token = token;
    this.#agent = new Agent({ keepAlive: true, ca });
  }

  /** @returns the body of the response @throws Error with its status and body, unless it is a success */
  async text(method: string, path: string, body?: object): Promise<string> {
    return text(await this.#send(method, path, body));
  }

  async call(method: string, path: string, body?: object): Promise<ApiObject> {
    return JSON.parse(await this.text(method, path, body));
  }

  /** All objects of a collection, page by page. */
  async list<T = ApiObject>(path: string): Promise<readonly T[]> {
    const objects: ApiObject[] = [];
    let next = '';
    do {
      const { items, metadata } = await this.call('GET', `${path}?limit=${PAGE_SIZE}&continue=${next}`);
      objects.push(...items);
      next = metadata.continue ?? '';
    } while (next !== '');
    return objects as T[];
  }

  /** The changes of a collection after a version, until the server or {@link close} ends the watch. */
  async *watch(path: string, resourceVersion: string): AsyncGenerator<ApiEvent, void, undefined> {
    const response = await this.#send('GET', `${path}?watch=1&resourceVersion=${resourceVersion}`);
    let partial = '';
    for await (const chunk of response.setEncoding('utf8')) {
      const lines = `${partial}${chunk}`.split('\n');
      partial = lines.pop()!;
      for (const line of lines) yield JSON.parse(line);
    }
  }

  close(): void {
    this.#agent.destroy();
  }

  async #send(method: string, path: string, body?: object): Promise<IncomingMessage> {
    const json = body === undefined ? '' : JSON.stringify(body);
    const headers = {
      // Node states none for DELETE.
      'Content-Length': Buffer.byteLength(json),
      Authorization: `Bearer ${this.#token}`,
      'Content-Type': method === 'PATCH' ? 'application/merge-patch+json' : 'application/json',
    };
    const sent = request(`${this.#url}${path}`, { method, headers, agent: this.#agent });
    // After the response has begun, its stream reports errors.
    sent.on('error', () => {}).end(json);
    const [response] = (await once(sent, 'response')) as [IncomingMessage];
    if (response.statusCode! < 300) return response;
    throw new Error(`${method} ${path}: ${response.statusCode} ${(await text(response)).slice(0, 500)}`);
  }
}
