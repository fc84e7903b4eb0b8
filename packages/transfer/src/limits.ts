/** Of a file that is imported. All of it is checked before the first write, so all of it is in memory. */
export const MAX_FILE_BYTES: number = 256 * 2 ** 20;
/** Of a file that is neither JSON nor YAML. Parsers need up to a hundred times the size of a text. */
export const MAX_TEXT_BYTES: number = 8 * 2 ** 20;
/** Compared with the characters of the decoded text. */
export const MAX_YAML_BYTES: number = 8 * 2 ** 20;
export const MAX_KEYS = 1_000_000;
/** Of maps and lists in each other. */
export const MAX_DEPTH = 100;
/** Values, lists and maps of a file, each counted as often as aliases repeat it. etcdctl prints seven for a key. */
export const MAX_NODES: number = 8 * MAX_KEYS;
/** Of a file that is neither JSON nor YAML. */
export const MAX_LINES = 200_000;
/** The parts that a library keeps in memory, which are counted before it is called. */
export const MAX_TOML_PARTS = 200_000;
export const MAX_CSV_PARTS = 2_000_000;
export const MAX_ESCAPES = 1_000_000;
/** Of a number that is converted to another base, which takes more than linear time. */
export const MAX_NUMBER_LENGTH = 1000;

/** Of all keys and values of a file, with aliases, nested names and defaults written out. */
export function maxExpandedBytes(fileBytes: number): number {
  return Math.min(64 * 2 ** 20 + 8 * fileBytes, MAX_FILE_BYTES);
}

/** Words, signs, runs of spaces and line ends in the first characters of YAML. `  port: 80` has six in eleven. */
export function maxYamlTokens(characters: number): number {
  return 50_000 + (characters * 2) / 3;
}
