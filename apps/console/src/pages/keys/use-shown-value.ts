import { useEffect, useMemo, useState } from 'preact/hooks';
import { type ShownFormat, showValue } from '../../values/formats.js';

export interface ShownValue {
  /** `undefined` while the decoder for Kubernetes is being loaded. */
  readonly text: string | undefined;
  /** That of `text`: objects that cannot be decoded are shown as hex. */
  readonly format: ShownFormat;
}

/** The value as text. @param value  `undefined`: none, shown as an empty text */
export function useShownValue(value: Uint8Array<ArrayBuffer> | undefined, format: ShownFormat): ShownValue {
  const [decoded, setDecoded] = useState<{ readonly value: Uint8Array; readonly text?: string }>();
  useEffect(() => {
    if (value === undefined || format !== 'kubernetes') return;
    import('../../kubernetes/object.js')
      .then(({ describeObject }) => setDecoded({ value, text: describeObject(value) }))
      .catch(() => setDecoded({ value }));
  }, [value, format]);
  const text = useMemo(() => {
    return value === undefined || format === 'kubernetes' ? '' : showValue(value, format);
  }, [value, format]);
  if (value === undefined || format !== 'kubernetes') return { text, format };
  if (decoded?.value !== value) return { text: undefined, format };
  return decoded.text === undefined ? { text: showValue(value, 'hex'), format: 'hex' } : { text: decoded.text, format };
}
