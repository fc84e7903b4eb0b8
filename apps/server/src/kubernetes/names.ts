import type { ServerOptions } from '../config/options.js';

/** The most members that the chart allows. Its Role names the volume claims of so many. */
export const MAX_PODS = 7;

/** The names of the objects and addresses around this pod. */
export class Names {
  readonly namespace: string;
  readonly statefulSet: string;
  /** Of this pod. */
  readonly ordinal: number;
  readonly #ownUrl: string;

  /** @throws Error if the options are not those of a pod of the StatefulSet */
  constructor({ clustering, member, advertise }: ServerOptions) {
    const [namespace = '', statefulSet = '', ...rest] = (clustering.statefulSet ?? '').split('/');
    if (namespace === '' || statefulSet === '' || rest.length > 0)
      throw new Error('--statefulset must be NAMESPACE/NAME');
    this.namespace = namespace;
    this.statefulSet = statefulSet;
    this.ordinal = Number(/-(\d+)$/.exec(member.name)?.[1]);
    this.#ownUrl = advertise.peerUrls[0] ?? '';
    if (member.name !== this.pod(this.ordinal) || !this.#ownUrl.includes(`://${member.name}.`)) {
      throw new Error(
        `with --statefulset, --name must be that of the pod, such as ${this.pod(0)}, and the host in ` +
          '--initial-advertise-peer-urls must begin with it',
      );
    }
  }

  /** Of the ConfigMap. */
  get record(): string {
    return `${this.statefulSet}-cluster`;
  }

  pod(ordinal: number): string {
    return `${this.statefulSet}-${ordinal}`;
  }

  claim(ordinal: number): string {
    return `data-${this.pod(ordinal)}`;
  }

  /** The peer URL of a pod. */
  url(ordinal: number): string {
    return this.#ownUrl.replace(`://${this.pod(this.ordinal)}.`, `://${this.pod(ordinal)}.`);
  }

  /**
   * @param peerUrls  of the member in this pod
   * @returns the address that they have, if they name this pod with another scheme or domain than it has now
   */
  formerUrl(peerUrls: readonly string[]): string | undefined {
    if (peerUrls.includes(this.#ownUrl)) return undefined;
    const host = `://${this.pod(this.ordinal)}.`;
    return peerUrls.find((url) => url.includes(host))?.replace(host, `://${this.pod(0)}.`);
  }

  /** @returns `undefined` unless one of the peer URLs is that of a pod */
  ordinalOf(peerUrls: readonly string[]): number | undefined {
    const candidates = peerUrls.map((url) => Number(/:\/\/[^.]*-(\d+)\./.exec(url)?.[1]));
    return candidates.find((ordinal) => peerUrls.includes(this.url(ordinal)));
  }
}
