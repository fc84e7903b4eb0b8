/**
 * The part of Standard Schema (standardschema.dev) that is needed here. zod, valibot, arktype and others are compatible
 * by structure, so there is no dependency.
 */

/** A schema with input type `In` and output type `Out`. */
export interface StandardSchema<In = unknown, Out = In> {
  readonly '~standard': {
    readonly version: 1;
    readonly vendor: string;
    /** Must not throw for invalid values. */
    readonly validate: (value: unknown) => StandardResult<Out> | Promise<StandardResult<Out>>;
    readonly types?: { readonly input: In; readonly output: Out } | undefined;
  };
}

/** The output, or what is invalid. */
export type StandardResult<Out> =
  { readonly value: Out; readonly issues?: undefined } | { readonly issues: readonly StandardIssue[] };

/** A validation error with its path. */
export interface StandardIssue {
  readonly message: string;
  readonly path?: readonly (PropertyKey | { readonly key: PropertyKey })[] | undefined;
}

/** @returns the output of the schema @throws TypeError with all issues and their paths */
export function validate<Out>(schema: StandardSchema<unknown, Out>, value: unknown): Out {
  const result = resultOf(schema, value);
  if (result.issues === undefined) return result.value;
  throw new TypeError(describeIssues(result.issues));
}

/** @throws TypeError if the schema is asynchronous */
export function resultOf<Out>(schema: StandardSchema<unknown, Out>, value: unknown): StandardResult<Out> {
  const result = schema['~standard'].validate(value);
  if (!(result instanceof Promise)) return result;
  // zod returns a rejected promise if a conversion throws, which must not end the process.
  result.catch(() => undefined);
  throw new TypeError(
    'the schema validates asynchronously, a codec can not wait; or one of its conversions has thrown',
  );
}

export function describeIssues(issues: readonly StandardIssue[]): string {
  return issues.map(describe).join('; ');
}

export function pathOf({ path = [] }: StandardIssue): readonly string[] {
  return Array.from(path, (part) => String(typeof part === 'object' ? part.key : part));
}

function describe(issue: StandardIssue): string {
  const location = pathOf(issue).join('.');
  return location === '' ? issue.message : `${location}: ${issue.message}`;
}
