import { defaultKeymap, history, historyKeymap, indentWithTab } from '@codemirror/commands';
import { json } from '@codemirror/lang-json';
import { yaml } from '@codemirror/lang-yaml';
import { bracketMatching, HighlightStyle, indentOnInput, syntaxHighlighting } from '@codemirror/language';
import { EditorState, type Extension } from '@codemirror/state';
import { drawSelection, EditorView, highlightActiveLine, keymap, lineNumbers } from '@codemirror/view';
import { tags } from '@lezer/highlight';
import type { Format } from '../../values/formats.js';

export interface CodeEditorOptions {
  /** The editor replaces its content. */
  readonly parent: HTMLElement;
  readonly text: string;
  readonly format: Format;
  /** For screen readers. */
  readonly label: string;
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
  '.cm-cursor': { borderLeftColor: 'var(--text)' },
  '.cm-gutters': { color: 'var(--muted)', backgroundColor: 'var(--panel)', border: 'none' },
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

/** Opens an editor. @returns closes it */
export function openCodeEditor({
  parent,
  text,
  format,
  label,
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
  const view = new EditorView({
    root,
    parent: root,
    state: EditorState.create({
      doc: text,
      extensions: [
        lineNumbers(),
        history(),
        drawSelection(),
        indentOnInput(),
        bracketMatching(),
        highlightActiveLine(),
        keymap.of([
          { key: 'Mod-s', run: save, preventDefault: true },
          ...defaultKeymap,
          ...historyKeymap,
          indentWithTab,
        ]),
        EditorView.lineWrapping,
        EditorView.contentAttributes.of({ 'aria-label': label }),
        EditorView.updateListener.of(({ docChanged, state }) => {
          if (docChanged) onChange(state.sliceDoc());
        }),
        LANGUAGES[format]?.() ?? [],
        syntaxHighlighting(colours),
        theme,
      ],
    }),
  });
  if (hasFocus) view.focus();
  return () => view.destroy();
}
