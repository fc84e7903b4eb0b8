// A TypeDoc plugin: titles of guides, and the grouping of the client's exports.
import { Comment, CommentTag, Converter, ReflectionKind } from 'typedoc';

/** The group of an export, by its source file: the first matching path prefix counts. */
const TOPICS = [
  ['admin/', 'Looking after the cluster'],
  ['lease/', 'Leases'],
  ['txn/', 'Transactions'],
  ['watch/', 'Changes'],
  ['wire/watch-', 'Changes'],
  ...['key', 'kv/', 'typed/', 'wire/'].map((place) => [place, 'Keys and values']),
  ...['clock', 'endpoint', 'random', 'transport'].map((place) => [place, 'A way to the server of your own']),
  ['', 'The client'],
];

const TITLE = /^\s*# (.+)\n+/;

/** @param {import('typedoc').Application} app */
export function load(app) {
  app.converter.on(Converter.EVENT_CREATE_DOCUMENT, (_context, document) => {
    document.name = TITLE.exec(document.content[0]?.text ?? '')?.[1] ?? document.name;
  });
  app.converter.on(Converter.EVENT_CREATE_PARAMETER, (_context, parameter) => {
    // Destructured options have no name.
    if (parameter.name === '__namedParameters') parameter.name = 'options';
  });
  app.converter.on(Converter.EVENT_RESOLVE_BEGIN, ({ project }) => {
    if (project.name !== '@kontiki/client') return;
    const [main] = project.getChildrenByKind(ReflectionKind.Module);
    for (const child of main.children) categorize(project, child);
  });
  app.converter.on(Converter.EVENT_RESOLVE_END, ({ project }) => {
    // The page already has the name of the project.
    const [first] = project.readme ?? [];
    if (first !== undefined) first.text = first.text.replace(TITLE, '');
  });
}

function categorize(project, reflection) {
  const [, file = ''] = /\/src\/(.+)/.exec(project.getSymbolIdFromReflection(reflection)?.fileName ?? '') ?? [];
  const [, topic] = TOPICS.find(([place]) => file.startsWith(place));
  reflection.comment ??= new Comment();
  reflection.comment.blockTags.push(new CommentTag('@category', [{ kind: 'text', text: topic }]));
}
