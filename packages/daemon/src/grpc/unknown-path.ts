import { errors } from '@kontiki/proto';

/**
 * The status of a call that no method serves.
 * @param methods  those that are served, by their path
 */
export function unknownPath(path: string, methods: ReadonlyMap<string, unknown>): { code: number; details: string } {
  const cut = path.lastIndexOf('/');
  const service = path.slice(1, cut);
  const isKnown = [...methods.keys()].some((each) => each.startsWith(`/${service}/`));
  const { code, message } =
    cut <= 0
      ? errors.malformedMethod(path)
      : isKnown
        ? errors.unknownMethod(service, path.slice(cut + 1))
        : errors.unknownService(service);
  return { code, details: message };
}
