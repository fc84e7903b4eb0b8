/* An entry point of its own: kontikictl names the formats in its help, and loads the rest only for an import. */

export const INI_DIALECTS = ['ini-python', 'ini-supervisor', 'ini-php', 'ini-mysql', 'ini-go'] as const;
export type IniDialect = (typeof INI_DIALECTS)[number];

/** How a file is written. */
const SYNTAXES = ['json', 'yaml', 'env', 'properties', 'toml', 'ini', 'csv'] as const;
export type Syntax = (typeof SYNTAXES)[number] | IniDialect;

/** How keys and values are laid out in JSON or YAML. */
const LAYOUTS = ['kontiki', 'plain', 'etcd', 'etcd-v2', 'consul', 'escaped'] as const;
export type Layout = (typeof LAYOUTS)[number];

export type FileFormat = Syntax | Layout;
export const FILE_FORMATS: readonly FileFormat[] = [...SYNTAXES, ...INI_DIALECTS, ...LAYOUTS];

export function isLayout(format: FileFormat | undefined): format is Layout {
  return LAYOUTS.some((each) => each === format);
}

export const EXPORT_FORMATS = ['kontiki', 'json', 'yaml', 'env'] as const;
export type ExportFormat = (typeof EXPORT_FORMATS)[number];

export const EXPORT_EXTENSIONS: Readonly<Record<ExportFormat, string>> = {
  kontiki: '.json',
  json: '.json',
  yaml: '.yaml',
  env: '.env',
};

/** The first name in an export. Its value is the version of the format. */
export const EXPORT_MARK = 'kontiki-export';
export const EXPORT_VERSION = 1;
