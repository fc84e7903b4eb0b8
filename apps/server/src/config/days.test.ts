import { expect, it } from 'vitest';
import { parseCommandLine } from './parse.js';

it.each(['auto-compaction-retention', 'corrupt-check-time'])('--%s accepts days', (flag) => {
  const parse = (value: string) => parseCommandLine([`--${flag}=${value}`], {}, () => '');
  expect(parse('7d12h')).toMatchObject({ kind: 'run', options: (parse('180h') as { options: object }).options });
  for (const invalid of ['1d-5h', '1d5', '9999999d']) expect(parse(invalid).kind).not.toBe('run');
});
