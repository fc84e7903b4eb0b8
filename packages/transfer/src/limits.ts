/** Of a file that is imported. All of it is checked before the first write, so all of it is in memory. */
export const MAX_FILE_BYTES: number = 256 * 2 ** 20;
/** The parser of YAML needs about a hundred times the size of its text. */
export const MAX_YAML_BYTES: number = 8 * 2 ** 20;
export const MAX_KEYS = 1_000_000;
/** Of maps and lists in each other. */
export const MAX_DEPTH = 100;
/** Values, lists and maps of a file, each counted as often as aliases repeat it. etcdctl prints seven for a key. */
export const MAX_NODES: number = 8 * MAX_KEYS;
