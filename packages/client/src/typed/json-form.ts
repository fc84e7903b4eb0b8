/**
 * What JSON returns for a value of type `T`. A `Date` becomes a string, as its `toJSON` says, and methods are lost.
 * With `IsInput`, each such part may have either form, so that a value that was read can be changed and put again.
 */
export type JsonForm<T, IsInput extends boolean = false> = unknown extends T
  ? T
  : T extends string | number | boolean | bigint | null | undefined
    ? T
    : T extends {
          /** As `JSON.stringify` calls it. */
          toJSON(): infer Converted;
        }
      ? Converted | (IsInput extends true ? T : never)
      : T extends (...args: never) => unknown
        ? undefined | (IsInput extends true ? T : never)
        : T extends readonly (infer Element)[]
          ? Element[] extends T
            ? // Not mapped like a tuple, because the compiler would expand a recursive type without end.
              T extends unknown[]
              ? JsonForm<Element, IsInput>[]
              : readonly JsonForm<Element, IsInput>[]
            : { [Index in keyof T]: JsonForm<T[Index], IsInput> }
          : { [Name in keyof T]: JsonForm<T[Name], IsInput> };

/** The parameters of an overload that matches only if JSON is known to change `T`, so never for a type parameter. */
export type IfJsonChanges<T> = [T] extends [JsonForm<T>] ? [never] : [];
