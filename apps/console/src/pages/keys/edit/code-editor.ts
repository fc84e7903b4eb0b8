import { defaultKeymap, history, historyKeymap, indentWithTab } from '@codemirror/commands';
import { json } from '@codemirror/lang-json';
import { yaml } from '@codemirror/lang-yaml';
import { bracketMatching, HighlightStyle, indentOnInput, syntaxHighlighting } from '@codemirror/language';
import { search, searchKeymap } from '@codemirror/search';
import { EditorState, type Extension, Facet, Transaction } from '@codemirror/state';
import {
  drawSelection,
  EditorView,
  highlightActiveLine,
  highlightSpecialChars,
  keymap,
  lineNumbers,
} from '@codemirror/view';
import { tags } from '@lezer/highlight';
import type { Format } from '../../../values/formats.js';
import { lineEndOf } from '../../../values/line-ends.js';

export interface CodeEditorOptions {
  /** The editor replaces its content. */
  readonly parent: HTMLElement;
  readonly text: string;
  readonly format: Format;
  /** For screen readers. */
  readonly label: string;
  /** Translations of the search panel, by its English texts. */
  readonly phrases: Readonly<Record<string, string>>;
  readonly hasFocus: boolean;
  readonly onChange: (text: string) => void;
  readonly onSave: () => void;
}

const LANGUAGES: Readonly<Partial<Record<Format, () => Extension>>> = { json, yaml };

/** The colours are those of the page, in both of its themes. */
const theme = EditorView.theme({
  '&': { color: 'var(--text)', backgroundColor: 'var(--field)', fontSize: '13px', height: '100%' },
  '&.cm-focused': { outline: '2px solid var(--accent)' },
  '.cm-scroller': { fontFamily: 'var(--mono)', lineHeight: '1.5' },
  '.cm-content': { caretColor: 'var(--text)' },
  '.cm-specialChar': { color: 'var(--bad)' },
  '.cm-cursor': { borderLeftColor: 'var(--text)' },
  '.cm-gutters': { color: 'var(--muted)', backgroundColor: 'var(--panel)', border: 'none' },
  '.cm-panels': { color: 'var(--text)', backgroundColor: 'var(--panel)', borderColor: 'var(--line)' },
  '.cm-panel.cm-search :is(.cm-textfield, .cm-button)': {
    color: 'inherit',
    background: 'var(--field)',
    border: '1px solid var(--border)',
    borderRadius: '6px',
    font: 'inherit',
  },
  '.cm-panel.cm-search :is(label, [name=close])': { color: 'inherit', font: 'inherit' },
  '.cm-activeLine, .cm-activeLineGutter': { backgroundColor: 'var(--hover)' },
  '&.cm-focused > .cm-scroller > .cm-selectionLayer .cm-selectionBackground, .cm-selectionBackground': {
    backgroundColor: 'var(--selection)',
  },
});

const colours = HighlightStyle.define([
  { tag: [tags.propertyName, tags.definition(tags.propertyName)], color: 'var(--accent)' },
  { tag: [tags.string, tags.content], color: 'var(--good)' },
  { tag: [tags.number, tags.bool, tags.null, tags.keyword], color: 'var(--special)' },
  { tag: tags.comment, color: 'var(--muted)' },
]);

/** With which the lines of a state are joined. */
const lineEnd = Facet.define<string>();

/** The editor knows lines, not their ends. Where those differ, only LF ends a line, and each CR is a character. */
export function createState(text: string, extensions: Extension = []): EditorState {
  const end = lineEndOf(text);
  const ends = end === undefined ? EditorState.lineSeparator.of('\n') : lineEnd.of(end);
  return EditorState.create({ doc: text, extensions: [ends, extensions] });
}

/** The text of {@link createState}, with the changes since then. */
export function textOf(state: EditorState): string {
  return state.doc.sliceString(0, state.doc.length, state.facet(lineEnd)[0]);
}

/** Opens an editor. @returns closes it */
export function openCodeEditor({
  parent,
  text,
  format,
  label,
  phrases,
  hasFocus,
  onChange,
  onSave,
}: CodeEditorOptions): () => void {
  // In a shadow root the editor adopts its style sheets instead of adding elements, which the policy of the page forbids.
  const root = parent.shadowRoot ?? parent.attachShadow({ mode: 'open' });
  const save = (): boolean => {
    onSave();
    return true;
  };
  let isFilled = false;
  const filled = createState(text, [
    highlightSpecialChars(),
    lineNumbers(),
    history(),
    drawSelection(),
    indentOnInput(),
    bracketMatching(),
    highlightActiveLine(),
    keymap.of([
      { key: 'Mod-s', run: save, preventDefault: true },
      ...searchKeymap,
      ...defaultKeymap,
      ...historyKeymap,
      indentWithTab,
    ]),
    // The browser's own search finds only the lines that are in view.
    search({ top: true }),
    EditorState.phrases.of(phrases),
    EditorView.lineWrapping,
    EditorView.contentAttributes.of({ 'aria-label': label, tabindex: '0' }),
    EditorView.updateListener.of(({ docChanged, state }) => {
      if (docChanged && isFilled) onChange(textOf(state));
    }),
    LANGUAGES[format]?.() ?? [],
    syntaxHighlighting(colours),
    theme,
  ]);
  // Of a long line that it begins with, the editor lays out all; of one that is inserted, only what is in view.
  const annotations = Transaction.addToHistory.of(false);
  const { state } = filled.update({ changes: { from: 0, to: filled.doc.length }, annotations });
  const view = new EditorView({ root, parent: root, state });
  view.dispatch({ changes: { from: 0, insert: filled.doc }, selection: { anchor: 0 }, annotations });
  isFilled = true;
  if (hasFocus) view.focus();
  return () => view.destroy();
}
