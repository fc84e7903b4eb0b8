import { useMemo } from 'preact/hooks';
import { useJob } from '../../../ui/use-job.js';
import { type ShownFormat, type ShownValue, showValue } from '../../../values/formats.js';

/** Longer JSON is indented by the worker. */
const MAX_INDENTED_BYTES = 50_000;

/** The value as text; `undefined` until the worker has made it. */
export function useShownValue(value: Uint8Array<ArrayBuffer>, format: ShownFormat): ShownValue | undefined {
  const isSlow = format === 'kubernetes' || (format === 'json' && value.length > MAX_INDENTED_BYTES);
  const input = useMemo(() => (isSlow ? { value, format } : undefined), [value, format]);
  const { result, error } = useJob('show', input);
  const own = useMemo((): ShownValue | undefined => {
    if (!isSlow) return { text: showValue(value, format), format };
    // Without the worker the value is shown as it is stored.
    const plain = format === 'json' ? 'text' : 'hex';
    return error && { text: showValue(value, plain), format: plain };
  }, [value, format, error]);
  return own ?? result;
}
