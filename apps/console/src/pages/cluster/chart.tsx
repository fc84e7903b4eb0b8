import type { JSX, TargetedPointerEvent } from 'preact';
import { useState } from 'preact/hooks';
import { locale } from '../../i18n/index.js';
import { numberText } from '../../i18n/number-text.js';

export interface Line {
  readonly label: string;
  /** One for each time; `null` where nothing was measured. */
  readonly values: readonly (number | null)[];
}

interface ChartProps {
  readonly title: string;
  /** Seconds since 1970. */
  readonly times: readonly number[];
  readonly lines: readonly Line[];
}

const SECONDS = 15 * 60;
/** Units of the drawing, which is stretched to its place. */
const WIDTH = 900;
const HEIGHT = 100;

/** Lines over the last 15 minutes. The values are those at the pointer, else the latest. */
export function Chart({ title, times, lines }: ChartProps): JSX.Element {
  const [pointed, setPointed] = useState<number>();
  const end = times.at(-1) ?? 0;
  const xOf = (time: number): number => WIDTH - ((end - time) / SECONDS) * WIDTH;
  const max = roundUp(Math.max(...lines.flatMap(({ values }) => values.map((value) => value ?? 0)), 0));
  const shown = pointed ?? times.length - 1;

  const point = ({ clientX, currentTarget }: TargetedPointerEvent<HTMLDivElement>): void => {
    const { left, width } = currentTarget.getBoundingClientRect();
    const time = end - (1 - (clientX - left) / width) * SECONDS;
    const at = times.findIndex((each) => each >= time);
    setPointed(at < 0 ? undefined : at);
  };
  return (
    <figure class="chart">
      <figcaption>
        <strong>{title}</strong>
        {lines.map(({ label, values }, i) => (
          <span key={label} class={`legend line-${i}`}>
            {label} <b>{format(values[shown])}</b>
          </span>
        ))}
      </figcaption>
      <div class="plot" aria-hidden="true" onPointerMove={point} onPointerLeave={() => setPointed(undefined)}>
        <svg viewBox={`0 0 ${WIDTH} ${HEIGHT}`} preserveAspectRatio="none" aria-hidden="true">
          {[0, 0.5, 1].map((part) => (
            <path key={part} class="grid" d={`M0 ${part * HEIGHT}H${WIDTH}`} />
          ))}
          {lines.map(({ label, values }, i) => (
            <path key={label} class={`line line-${i}`} d={pathOf(values, times, xOf, max)} />
          ))}
          {pointed !== undefined && <path class="pointed" d={`M${xOf(times[pointed]!)} 0V${HEIGHT}`} />}
        </svg>
        <span class="max">{format(max)}</span>
      </div>
      <div class="axis" aria-hidden="true">
        <span>{clockOf(end - SECONDS)}</span>
        <span>{clockOf(times[shown] ?? end)}</span>
      </div>
    </figure>
  );
}

/** A longer time without values is a gap: the machine or the member has slept. */
const MAX_GAP_SECONDS = 30;

/** Connects the measured values. A single one is a dot. */
function pathOf(
  values: readonly (number | null)[],
  times: readonly number[],
  xOf: (time: number) => number,
  max: number,
): string {
  let path = '';
  let last = Number.NEGATIVE_INFINITY;
  for (const [i, value] of values.entries()) {
    if (value === null) continue;
    const time = times[i]!;
    const point = `${xOf(time).toFixed(1)} ${(HEIGHT * (1 - value / max)).toFixed(1)}`;
    path += time - last > MAX_GAP_SECONDS ? `M${point}h0` : `L${point}`;
    last = time;
  }
  return path;
}

/** The next of 1, 2, 5, 10, 20, … */
function roundUp(value: number): number {
  if (value <= 1) return 1;
  const power = 10 ** Math.floor(Math.log10(value));
  return [1, 2, 5, 10].map((step) => step * power).find((step) => step >= value)!;
}

function format(value: number | null | undefined): string {
  return value === null || value === undefined ? '–' : numberText(value);
}

function clockOf(seconds: number): string {
  if (seconds <= 0) return '';
  return new Date(seconds * 1000).toLocaleTimeString(locale(), { hour: '2-digit', minute: '2-digit' });
}
