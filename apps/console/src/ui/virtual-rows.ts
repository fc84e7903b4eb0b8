import { elementScroll, observeElementOffset, observeElementRect, Virtualizer } from '@tanstack/virtual-core';
import type { RefObject } from 'preact';
import { useLayoutEffect, useState } from 'preact/hooks';

/** The rows of a long list that are rendered: those in view, and some around them. */
export interface VirtualRows {
  readonly first: number;
  /** Exclusive. */
  readonly end: number;
  /** Scrolls as far as needed to see a row. */
  scrollTo(index: number): void;
}

/** Rows above and below the view: there is something to see before the next ones are rendered. */
const OVERSCAN = 16;

/** Chooses the rows of a long list that are rendered. @param rowHeight  of every row, in pixels */
export function useVirtualRows(count: number, rowHeight: number, scroller: RefObject<HTMLElement | null>): VirtualRows {
  const [, setRenders] = useState(0);
  const options = {
    count,
    estimateSize: () => rowHeight,
    getScrollElement: () => scroller.current,
    // Until it is known. Asking for it would lay out the page once more.
    initialRect: { width: 0, height: innerHeight },
    overscan: OVERSCAN,
    observeElementRect,
    observeElementOffset,
    scrollToFn: elementScroll,
    onChange: () => setRenders((renders) => renders + 1),
  };
  const [virtualizer] = useState(() => new Virtualizer<HTMLElement, HTMLElement>(options));
  virtualizer.setOptions(options);
  // The two calls that the library's adapters for frameworks make.
  useLayoutEffect(() => virtualizer._didMount(), []);
  useLayoutEffect(() => virtualizer._willUpdate());
  const indexes = virtualizer.getVirtualIndexes();
  return {
    first: indexes[0] ?? 0,
    end: (indexes.at(-1) ?? -1) + 1,
    scrollTo: (index) => virtualizer.scrollToIndex(index),
  };
}
