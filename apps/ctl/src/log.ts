import type { LogFields, Logger } from '@kontiki/std';
import type { Output } from './host.js';

/** Lines about what happens, on stderr, in the form of etcd's own programs. */
export class Log implements Logger {
  readonly #output: Pick<Output, 'write'>;
  readonly #caller: string | undefined;

  /** @param caller  given: columns with this name in the third, as etcdutl has them. Absent: JSON, as etcdctl has it */
  constructor(output: Pick<Output, 'write'>, caller?: string) {
    this.#caller = caller;
    this.#output = output;
  }

  /** Nothing is said of what only developers want to know. */
  debug(): void {}

  info(message: string, fields?: LogFields): void {
    this.write('info', message, fields);
  }

  warn(message: string, fields?: LogFields): void {
    this.write('warn', message, fields);
  }

  error(message: string, fields?: LogFields): void {
    this.write('error', message, fields);
  }

  write(level: 'info' | 'warn' | 'error' | 'fatal', message: string, fields: LogFields = {}): void {
    const ts = new Date().toISOString();
    if (this.#caller === undefined) {
      this.#output.write(`${JSON.stringify({ level, ts, msg: message, ...fields })}\n`);
      return;
    }
    const pairs = Object.entries(fields).map(([name, value]) => `${JSON.stringify(name)}: ${JSON.stringify(value)}`);
    const columns = [ts.replace(/\.\d+/, ''), level, this.#caller, message];
    if (pairs.length > 0) columns.push(`{${pairs.join(', ')}}`);
    this.#output.write(`${columns.join('\t')}\n`);
  }
}
