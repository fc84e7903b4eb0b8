/*
 * The type of `Symbol.asyncDispose`, for programs that are compiled without the library `esnext.disposable` or the types of Node: they could
 * not read the declarations of classes that have this method.
 */
declare global {
  interface SymbolConstructor {
    readonly asyncDispose: unique symbol;
  }
}

/** What `await using` closes at the end of its block. */
export interface AsyncClosable {
  [Symbol.asyncDispose](): Promise<void>;
}
