/** Result of parsing a piece of configuration: the value, or the problem as the end of an error message. */
export type Parsed<T> = { readonly value: T } | { readonly problem: string };
