/* Ports for metrics: packages record values, the application decides where they are published. */

export interface Counter {
  add(amount?: number): void;
}

export interface Gauge {
  set(value: number): void;
}

export interface Histogram {
  /**
   * @param value in the unit of the metric's name: seconds for `*_seconds`
   * @param times number of observations with this value; default 1
   */
  observe(value: number, times?: number): void;
}

export const noopCounter: Counter = { add: () => {} };
export const noopGauge: Gauge = { set: () => {} };
export const noopHistogram: Histogram = { observe: () => {} };
