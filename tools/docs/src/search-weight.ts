/**
 * The factor for the score of a search result, by its address on the site. Records of the past and the pages for
 * contributors come after the manual. VitePress sends the source text of this function to the browser: it must not use
 * anything outside of itself.
 */
export function searchWeight(address: string): number {
  return /\/(?:(?:internals|decisions)\/|(?:advisories|changelog)\.html)/.test(address) ? 0.3 : 1;
}
