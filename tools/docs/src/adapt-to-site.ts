import { relative, sep } from 'node:path';
import type { RepositoryPage } from './repository-pages.js';
import { isExternal, siteLinkOf } from './site-link.js';

/** The parts of markdown-it that are used. */
interface Token {
  readonly type: string;
  readonly children: Token[] | null;
  readonly content: string;
  attrGet(name: string): string | null;
  attrSet(name: string, value: string): void;
}
type RenderRule = (tokens: Token[], index: number, ...rest: never[]) => string;
interface MarkdownIt {
  readonly renderer: { readonly rules: { text?: RenderRule | undefined } };
  readonly core: {
    readonly ruler: {
      push(name: string, rule: (state: { tokens: Token[]; env: { realPath?: string } }) => void): void;
    };
  };
}

/** Makes links between files of the repository lead to the pages of the site, and marks flags. Links to other files become plain text. */
export function adaptToSite(markdown: MarkdownIt, root: string, pages: readonly RepositoryPage[]): void {
  markdown.core.ruler.push('adapt-to-site', ({ tokens, env }) => {
    if (env.realPath === undefined) return;
    const file = relative(root, env.realPath).split(sep).join('/');
    for (const { children } of tokens) if (children !== null) adapt(children, file, pages);
  });
  const { rules } = markdown.renderer;
  const renderText = rules.text!;
  // Vue would evaluate what is between double braces.
  rules.text = (...token) => renderText(...token).replaceAll('{{', '&#123;&#123;');
}

function adapt(tokens: Token[], file: string, pages: readonly RepositoryPage[]): void {
  let isPlainText = false;
  for (const [i, token] of tokens.entries()) {
    // A flag would otherwise be broken at its hyphens.
    if (token.type === 'code_inline' && /^--?[\w-]+$/.test(token.content)) token.attrSet('class', 'flag');
    if (token.type === 'code_inline' && token.content.includes('{{')) token.attrSet('v-pre', '');
    if (token.type === 'link_open') {
      const target = token.attrGet('href') ?? '';
      if (target.startsWith('#') || isExternal(target)) continue;
      const link = siteLinkOf(file, target, pages);
      isPlainText = link === undefined;
      if (link === undefined) tokens[i] = emptyText(token);
      else token.attrSet('href', link);
    } else if (token.type === 'link_close' && isPlainText) {
      tokens[i] = emptyText(token);
      isPlainText = false;
    }
  }
}

/** A token that is rendered as nothing. */
function emptyText(token: Token): Token {
  return Object.assign(Object.create(Object.getPrototypeOf(token) as object), token, {
    type: 'text',
    tag: '',
    nesting: 0,
    content: '',
  }) as Token;
}
