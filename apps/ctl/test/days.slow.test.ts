import { expect, it } from 'vitest';
import { Workbench } from './certificates/workbench.js';

it.each(['backup run --full-every 7d --help', 'cluster init m1=127.0.0.1 --dir @/c --valid-for 1d12h'])(
  '%s accepts days',
  async (line) => {
    using bench = new Workbench();
    expect(await bench.ctl(line)).toMatchObject({ code: 0, stderr: '' });
  },
);
