import { describe, expect, it } from 'vitest';
import { MetricFamily } from './metric-family.js';
import { exposeProtobuf } from './protobuf-exposition.js';

const hex = (bytes: Uint8Array): string => Buffer.from(bytes).toString('hex');
const text = (value: string): string => Buffer.from(value).toString('hex');

describe('the protobuf format', () => {
  it('writes each metric after its length, and none without series', () => {
    const gauge = new MetricFamily({ name: 'g', type: 'gauge', help: 'G', labels: ['a'] });
    expect(hex(exposeProtobuf([gauge]))).toBe('');
    gauge.value('b').set(1);
    const label = `0a06 0a01${text('a')} 1201${text('b')}`;
    const value = '1209 09000000000000f03f';
    const metric = `0a01${text('g')} 1201${text('G')} 1801 2213 ${label} ${value}`;
    expect(hex(exposeProtobuf([gauge]))).toBe(`1d ${metric}`.replaceAll(' ', ''));
  });

  it('writes the type of a counter although it is 0', () => {
    const counter = new MetricFamily({ name: 'c', type: 'counter', help: 'C' });
    const metric = `0a01${text('c')} 1201${text('C')} 1800 220b 1a09 090000000000000000`;
    expect(hex(exposeProtobuf([counter]))).toBe(`15 ${metric}`.replaceAll(' ', ''));
  });

  it('writes a histogram with cumulative buckets, without the infinite one', () => {
    const family = new MetricFamily({ name: 'h', type: 'histogram', help: 'H', buckets: [1, 2] });
    for (const value of [0.5, 2, 5]) family.buckets().observe(value);
    const buckets = '1a0b 0801 11000000000000f03f 1a0b 0802 110000000000000040';
    const histogram = `0803 110000000000001e40 ${buckets}`;
    const metric = `0a01${text('h')} 1201${text('H')} 1804 2227 3a25 ${histogram}`;
    expect(hex(exposeProtobuf([family]))).toBe(`31 ${metric}`.replaceAll(' ', ''));
  });
});
