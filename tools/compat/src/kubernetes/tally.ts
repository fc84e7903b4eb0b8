/** One line of `go test -json`. */
interface Event {
  readonly Action: string;
  readonly Package?: string;
  readonly ImportPath?: string;
  readonly Test?: string;
  readonly Output?: string;
}

/** The number of output lines that are kept of a failed test. */
const KEPT_CHARACTERS = 8_000;

/** Counts the tests and subtests of a `go test -json` run. */
export class Tally {
  passed = 0;
  skipped = 0;
  readonly failed: string[] = [];
  readonly #onFailure: (name: string, output: string) => void;
  /** The output so far, by test; that of a whole package under its name. */
  readonly #output = new Map<string, string>();

  constructor(onFailure: (name: string, output: string) => void) {
    this.#onFailure = onFailure;
  }

  line(text: string): void {
    if (!text.startsWith('{')) return;
    const { Action, Package = '', ImportPath = Package, Test, Output = '' } = JSON.parse(text) as Event;
    const name = Test === undefined ? ImportPath : `${Package} ${Test}`;
    switch (Action) {
      case 'output':
      case 'build-output':
        this.#output.set(name, `${this.#output.get(name) ?? ''}${Output}`.slice(-KEPT_CHARACTERS));
        return;
      case 'pass':
        if (Test !== undefined) this.passed++;
        break;
      case 'skip':
        if (Test !== undefined) this.skipped++;
        break;
      case 'fail':
      case 'build-fail':
        // A package fails with its tests; if none of them failed, it did not compile or was aborted.
        if (Test !== undefined || !this.failed.some((failed) => failed.startsWith(`${name} `))) {
          this.failed.push(name);
          this.#onFailure(name, this.#output.get(name) ?? '');
        }
        break;
      default:
        return;
    }
    this.#output.delete(name);
  }

  /** @param code the exit code of `go test`; null if it was ended by a signal or did not start */
  end(code: number | null): void {
    if (code !== 0 && this.failed.length === 0) this.failed.push(`go test ended with ${code ?? 'a signal'}`);
  }
}
