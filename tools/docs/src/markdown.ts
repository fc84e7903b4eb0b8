/** A link of a Markdown text, images included. */
export interface Link {
  readonly target: string;
  /** From 1. */
  readonly line: number;
}

/** The links of a text, without those in code. */
export function linksOf(markdown: string): readonly Link[] {
  return proseLines(markdown).flatMap(([line, text]) => {
    const prose = text.replace(/(`+).*?\1/g, '');
    const inline = [...prose.matchAll(/\]\(<?([^)\s>]+)>?(?: "[^"]*")?\)/g)];
    const defined = [...prose.matchAll(/^ *\[[^\]]+\]: *(\S+)/g)];
    return [...inline, ...defined].map((match) => ({ target: match[1]!, line }));
  });
}

/** The anchors that GitHub gives the headings of a text. */
export function anchorsOf(markdown: string): ReadonlySet<string> {
  const anchors = new Set<string>();
  for (const [, text] of proseLines(markdown)) {
    const heading = /^#{1,6} +(.+?)(?: +#+)?$/.exec(text)?.[1];
    if (heading === undefined) continue;
    const anchor = anchorOf(heading.replace(/\[([^\]]*)\]\([^)]*\)/g, '$1').replace(/[*`]/g, ''));
    let unique = anchor;
    for (let count = 1; anchors.has(unique); count++) unique = `${anchor}-${count}`;
    anchors.add(unique);
  }
  return anchors;
}

/** The anchor that GitHub gives a heading with this text: lower case, hyphens for spaces, and no other punctuation. */
export function anchorOf(heading: string): string {
  return heading
    .trim()
    .toLowerCase()
    .replace(/[^\p{L}\p{M}\p{N}\p{Pc} -]/gu, '')
    .replaceAll(' ', '-');
}

/** The lines outside of fenced code, with their numbers from 1. */
export function proseLines(markdown: string): [number, string][] {
  let fence: string | undefined;
  return markdown.split('\n').flatMap((text, i): [number, string][] => {
    const marker = /^ *(```+|~~~+)/.exec(text)?.[1];
    if (fence !== undefined) {
      if (marker?.startsWith(fence)) fence = undefined;
      return [];
    }
    fence = marker;
    return marker === undefined ? [[i + 1, text]] : [];
  });
}
