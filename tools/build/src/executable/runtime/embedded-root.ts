/** The folder in which embedded files appear. Nothing can exist below /dev/null, so no real file has such a path. */
export const EMBEDDED_ROOT = '/dev/null/kontiki/';
