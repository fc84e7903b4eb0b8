import { readFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { repositoryRoot } from '@kontiki-tools/harness';
import { parseGuide, parseSessions, type Step, sectionOf } from './guide.js';
import { GuideSession, type SessionOptions } from './guide-session.js';
import { findPrograms } from './programs.js';
import { Sandbox } from './sandbox.js';

/** A guide, or a section of one. */
interface Text {
  /** As in errors. */
  readonly name: string;
  readonly markdown: string;
}

export interface GuideOptions extends SessionOptions {
  /** Changes the text of each page first, to follow a variant that the guide describes in words. */
  readonly edit?: (markdown: string, name: string) => string;
}

/** `<!-- continues ../five-minutes.md#start-a-cluster -->`: that section is followed at this place. */
const CONTINUES = /^<!-- continues (\S+\.md)#(\S+) -->$/gm;

/**
 * Follows a guide: runs its `sh` blocks in one bash session and compares their output with its `text` blocks.
 *
 * @throws Error with the line of the guide, the command and the output, at the first command that fails or prints something else
 */
export async function runGuide(file: string, options: GuideOptions = {}): Promise<void> {
  await follow(readTexts(file, options.edit), parseGuide, options);
}

/**
 * Types the terminal sessions of pages, one page after the other, and compares what each command prints.
 *
 * @param files  relative to the root of the repository
 * @throws Error as `runGuide`
 */
export async function runSessions(files: readonly string[], options: SessionOptions = {}): Promise<void> {
  const texts = files.map((name) => ({ name, markdown: readFileSync(resolve(repositoryRoot, name), 'utf8') }));
  await follow(texts, parseSessions, options);
}

async function follow(
  texts: readonly Text[],
  parse: (markdown: string) => readonly Step[],
  options: SessionOptions,
): Promise<void> {
  for (const { name } of texts) {
    const hasCommands = texts.some((text) => text.name === name && parse(text.markdown).length > 0);
    if (!hasCommands) throw new Error(`${name} has no commands`);
  }
  const sandbox = await Sandbox.create(texts.map(({ markdown }) => markdown).join('\n'), findPrograms());
  const session = new GuideSession(sandbox, options);
  try {
    for (const { name, markdown } of texts) {
      for (const step of parse(markdown)) await session.run(step, name);
    }
  } finally {
    await session.end();
    sandbox.remove();
  }
}

/** The parts of a guide and the sections that it continues, in order. Each keeps its line numbers. */
export function readTexts(file: string, edit: GuideOptions['edit'] = (markdown) => markdown): readonly Text[] {
  const name = basename(file);
  const own = edit(readFileSync(file, 'utf8'), name);
  const part = (start: number, end?: number): Text => ({
    name,
    markdown: own.slice(0, start).replace(/.+/g, '') + own.slice(start, end),
  });
  const marks = [...own.matchAll(CONTINUES)];
  return [
    part(0, marks[0]?.index),
    ...marks.flatMap(({ 1: page = '', 2: anchor = '', index }, i) => {
      const markdown = sectionOf(edit(readFileSync(join(dirname(file), page), 'utf8'), page), anchor);
      if (parseGuide(markdown).length === 0) throw new Error(`${page}#${anchor} has no commands`);
      return [{ name: page, markdown }, part(index, marks[i + 1]?.index)];
    }),
  ];
}
