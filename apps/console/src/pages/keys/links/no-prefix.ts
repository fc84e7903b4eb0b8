/** Stands for the empty prefix in the URL, whose parameters are never empty. `showKey` never returns it. */
export const NO_PREFIX = '\\';
