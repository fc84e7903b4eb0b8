/* An entry point of its own: kontikictl names the formats in its help, and loads the rest only for an import. */

/** How keys and values are laid out in a file. Each can be written in JSON or in YAML. */
export const FILE_FORMATS = ['kontiki', 'plain', 'etcd', 'consul', 'escaped'] as const;
export type FileFormat = (typeof FILE_FORMATS)[number];
