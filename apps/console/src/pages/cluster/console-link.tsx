import type { JSX } from 'preact';
import type { MemberState } from './cluster-state.js';

/** Opens the page of another member. */
export function ConsoleLink({ member: { id, name, clientUrls } }: { readonly member: MemberState }): JSX.Element {
  const url = clientUrls.find((each) => /^https?:\/\//.test(each));
  return url === undefined ? <span>{name || id}</span> : <a href={`${url}/console/#/cluster`}>{name || id}</a>;
}
