import { Exit, ExitCode } from '../process/exit.js';
import type { Host } from '../process/host.js';
import type { PrinterOptions, Renderers, Results } from './results.js';

export const FORMATS = ['fields', 'json', 'protobuf', 'simple', 'table'] as const;
export type Format = (typeof FORMATS)[number];

/** Prints results in one format. */
export interface Printer {
  readonly format: Format;
  /** @throws Exit when the format has no form for such a result */
  show<Kind extends keyof Results>(kind: Kind, result: Results[Kind]): void;
}

type CreateRenderers = (host: Host, options: PrinterOptions) => Renderers;

/** Loaded when it is asked for. */
const FORMS: Readonly<Record<Format, () => Promise<CreateRenderers>>> = {
  fields: async () => (await import('./fields.js')).fieldsRenderers,
  json: async () => (await import('./json.js')).jsonRenderers,
  protobuf: async () => (await import('./protobuf.js')).protobufRenderers,
  simple: async () => (await import('./simple.js')).simpleRenderers,
  table: async () => (await import('./table.js')).tableRenderers,
};

/** @throws Exit when there is no such format */
export async function createPrinter(format: string, isHex: boolean, host: Host): Promise<Printer> {
  if (!isFormat(format))
    throw new Exit(ExitCode.BadFeature, 'unsupported output format', { hint: formatsHint(format) });
  const renderers = (await FORMS[format]())(host, { isHex });
  return {
    format,
    show: (kind, result) => {
      const render = renderers[kind];
      if (render === undefined) {
        const hint = 'the command has run, but cannot print its result in this format: next time use -w simple';
        throw new Exit(ExitCode.BadFeature, `${format} not supported as output format`, { hint });
      }
      render(result);
    },
  };
}

function formatsHint(unknown: string): string {
  const formats = `--write-out takes ${FORMATS.slice(0, -1).join(', ')} or ${FORMATS.at(-1)}`;
  return /^ya?ml$/i.test(unknown) ? `${formats}; "%s kv export PREFIX --format=yaml" prints keys as YAML` : formats;
}

function isFormat(format: string): format is Format {
  return (FORMATS as readonly string[]).includes(format);
}
