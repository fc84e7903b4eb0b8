// A TypeDoc plugin: titles of guides, and the grouping of exports.
import { Comment, CommentTag, Converter, ReflectionKind } from 'typedoc';

/** What a newcomer needs. These exports come first on the page of the main entry point. */
const START_HERE = {
  '@kontiki/client': ['createClient', 'Client', 'json', 'isEtcdError'],
  '@kontiki/mvcc': ['MvccStore', 'single', 'prefix', 'MvccError'],
};

/** The group of another export of the client, by its source file: the first matching path prefix counts. */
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
    const first = START_HERE[project.name];
    if (first === undefined) return;
    const [main] = project.getChildrenByKind(ReflectionKind.Module);
    for (const name of first) {
      if (!main.getChildByName([name])) app.logger.error(`${project.name} does not export ${name}`);
    }
    for (const child of main.children) {
      if (first.includes(child.name)) categorize(child, 'Start here');
      else if (project.name === '@kontiki/client') categorize(child, topicOf(project, child));
    }
  });
  app.converter.on(Converter.EVENT_RESOLVE_END, ({ project }) => {
    // The page already has the name of the project.
    const [first] = project.readme ?? [];
    if (first !== undefined) first.text = first.text.replace(TITLE, '');
  });
}

function topicOf(project, reflection) {
  const [, file = ''] = /\/src\/(.+)/.exec(project.getSymbolIdFromReflection(reflection)?.fileName ?? '') ?? [];
  return TOPICS.find(([place]) => file.startsWith(place))[1];
}

function categorize(reflection, topic) {
  reflection.comment ??= new Comment();
  reflection.comment.blockTags.push(new CommentTag('@category', [{ kind: 'text', text: topic }]));
}
