import type { LogFields, Logger } from '@kontiki/std';
import { forCell } from '../formats/text.js';
import type { Output } from './host.js';

type LogOutput = Pick<Output, 'write'> & Partial<Pick<Output, 'isTerminal'>>;

const LABELS = { info: '', warn: 'Warning: ', error: 'Error: ', fatal: 'Error: ' } as const;

/** Lines about what happens, on stderr: in the form of etcd's own programs, and on a terminal in plain words. */
export class Log implements Logger {
  readonly #output: LogOutput;
  readonly #caller: string | undefined;

  /** @param caller  given: columns with this name in the third, as etcdutl has them. Absent: JSON, as etcdctl has it */
  constructor(output: LogOutput, caller?: string) {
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

  /** @param sentence  for a terminal. Default: the local time, the message and its fields */
  write(level: keyof typeof LABELS, message: string, fields: LogFields = {}, sentence?: string): void {
    if (this.#output.isTerminal) {
      const clock = new Date().toTimeString().slice(0, 8);
      this.#output.write(`${forCell(sentence ?? `${clock}  ${LABELS[level]}${message}${detailsOf(fields)}`)}\n`);
      return;
    }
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

function detailsOf(fields: LogFields): string {
  const details = Object.entries(fields)
    .filter(([, value]) => value !== undefined)
    .map(([name, value]) => `${name}: ${typeof value === 'string' ? value : JSON.stringify(value)}`);
  return details.length === 0 ? '' : ` (${details.join(', ')})`;
}
