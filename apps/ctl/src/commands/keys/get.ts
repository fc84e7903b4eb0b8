import type { MessageStream } from '@kontiki/client';
import { type DeepPartial, rpc } from '@kontiki/proto';
import type { Run } from '../../command-line/command.js';
import type { Flags } from '../../command-line/flag.js';
import { badArguments, Exit, ExitCode } from '../../process/exit.js';
import { isSerializable } from '../../session/consistency.js';
import { showHint } from '../../session/explain.js';
import type { Session } from '../../session/session.js';
import { exitWith, withSession } from '../with-session.js';
import { prefixHint } from './hints.js';
import { checkRangeFlags, keyRange } from './range.js';

const { SortOrder, SortTarget } = { SortOrder: rpc.RangeRequest_SortOrder, SortTarget: rpc.RangeRequest_SortTarget };
const ORDERS: Readonly<Record<string, rpc.RangeRequest_SortOrder>> = {
  '': SortOrder.NONE,
  ASCEND: SortOrder.ASCEND,
  DESCEND: SortOrder.DESCEND,
};
const TARGETS: Readonly<Record<string, rpc.RangeRequest_SortTarget>> = {
  '': SortTarget.KEY,
  CREATE: SortTarget.CREATE,
  KEY: SortTarget.KEY,
  MODIFY: SortTarget.MOD,
  VALUE: SortTarget.VALUE,
  VERSION: SortTarget.VERSION,
};

export const get: Run = async (invocation) => {
  const { args, flags } = invocation;
  const request = rangeRequest(args, flags);
  await withSession(invocation, async ({ session, print, limited }) => {
    const call = flags.isOn('stream')
      ? streamRange(session, request, limited.timeoutMs)
      : session.call(rpc.KVDefinition.methods.range, request, limited);
    const response = await call.catch(exitWith());
    if (flags.isOn('count-only') && print.format !== 'fields') {
      throw badArguments('--count-only is only for `--write-out=fields`');
    }
    const isValueOnly = flags.isOn('print-value-only');
    if (isValueOnly && print.format !== 'simple') {
      throw badArguments('print-value-only is only for `--write-out=simple`');
    }
    print.show('get', { response, isValueOnly });
    // A script that reads a missing key has usually redirected only the standard output.
    if (response.count === 0) showHint(invocation.host, prefixHint(invocation, invocation.host.stdout.isTerminal));
  });
};

/** @throws Exit for flags that mean nothing, or not together */
export function rangeRequest(args: readonly string[], flags: Flags): DeepPartial<rpc.RangeRequest> {
  if (args.length === 0 || args.length > 2) {
    throw badArguments('get command needs one argument as key and an optional argument as range_end');
  }
  checkRangeFlags(flags);
  const keysOnly = flags.isOn('keys-only');
  const countOnly = flags.isOn('count-only');
  if (keysOnly && countOnly) {
    throw badArguments('`--keys-only` and `--count-only` cannot be set at the same time, choose one');
  }
  const serializable = isSerializable(flags);
  const range = keyRange(args, flags);
  const sortOrder = ORDERS[flags.text('order').toUpperCase()];
  if (sortOrder === undefined) throw new Exit(ExitCode.BadFeature, `bad sort order ${flags.text('order')}`);
  const sortTarget = TARGETS[flags.text('sort-by').toUpperCase()];
  if (sortTarget === undefined) throw new Exit(ExitCode.BadFeature, `bad sort target ${flags.text('sort-by')}`);
  const [minCreateRevision, maxCreateRevision] = revisions(flags, 'create-rev', 'CreateRev');
  const [minModRevision, maxModRevision] = revisions(flags, 'mod-rev', 'ModRev');
  return {
    ...range,
    limit: flags.number('limit'),
    revision: Math.max(flags.number('rev'), 0),
    // By ascending keys it is sorted anyway; asked for it, a server would read the whole range before it applies the limit.
    sortOrder: sortOrder === SortOrder.ASCEND && sortTarget === SortTarget.KEY ? SortOrder.NONE : sortOrder,
    sortTarget,
    serializable,
    keysOnly,
    countOnly,
    minCreateRevision,
    maxCreateRevision,
    minModRevision,
    maxModRevision,
  };
}

function revisions(flags: Flags, suffix: string, name: string): readonly [min: number, max: number] {
  const min = Math.max(flags.number(`min-${suffix}`), 0);
  const max = Math.max(flags.number(`max-${suffix}`), 0);
  if (max > 0 && min > max) throw new Exit(ExitCode.BadFeature, `getMin${name}(=${min}) > getMax${name}(=${max})`);
  return [min, max];
}

/** The same response, sent in parts. */
async function streamRange(
  session: Session,
  request: DeepPartial<rpc.RangeRequest>,
  timeoutMs: number,
): Promise<rpc.RangeResponse> {
  const { path, requestType, responseType } = rpc.KVDefinition.methods.rangeStream;
  /** Yields the response as far as it has arrived. */
  async function* read(stream: MessageStream): AsyncGenerator<rpc.RangeResponse, void> {
    stream.send(requestType.encode(requestType.create(request)).finish());
    stream.end();
    let whole = rpc.RangeResponse.create();
    for (let messages = await stream.receive(); messages !== undefined; messages = await stream.receive()) {
      for (const message of messages) {
        const part = responseType.decode(message).rangeResponse;
        if (part === undefined) continue;
        const { header = whole.header, more, count } = part;
        for (const pair of part.kvs) whole.kvs.push(pair);
        whole = { header, kvs: whole.kvs, more: more || whole.more, count: count || whole.count };
      }
      yield whole;
    }
  }
  let response = rpc.RangeResponse.create();
  for await (const soFar of session.read({ path, timeoutMs, read }, { timeoutMs })) response = soFar;
  return response;
}
