import type { StandardIssue, StandardResult, StandardSchema } from '../../src/typed/standard-schema.js';

type Schema = StandardSchema<unknown, unknown>;

const run = (of: Schema, value: unknown) => of['~standard'].validate(value) as StandardResult<unknown>;

function schema(validate: (value: unknown) => StandardResult<unknown>): Schema {
  return { '~standard': { version: 1, vendor: 'test', validate } };
}

/** Accepts the values that pass the test, and converts them. */
export function where(test: (value: unknown) => boolean, convert = (value: never): unknown => value): Schema {
  return schema((value) => (test(value) ? { value: convert(value as never) } : { issues: [{ message: 'rejected' }] }));
}

/** Accepts values by their `typeof`, or `'null'`. */
export function typed(...types: readonly string[]): Schema {
  return where((value) => types.includes(value === null ? 'null' : typeof value));
}

/** Reports the first invalid field, with its path. */
export function object(fields: Readonly<Record<string, Schema>>): Schema {
  return schema((input) => {
    const value: Record<string, unknown> = {};
    for (const [name, field] of Object.entries(fields)) {
      const result = run(field, (input as Record<string, unknown> | null)?.[name]);
      const nested = ({ message, path = [] }: StandardIssue) => ({ message, path: [{ key: name }, ...path] });
      if (result.issues !== undefined) return { issues: result.issues.map(nested) };
      value[name] = result.value;
    }
    return { value };
  });
}

/** Like a union, it does not tell which field is invalid. */
export function withoutPaths(inner: Schema): Schema {
  return where((value) => run(inner, value).issues === undefined);
}
