import { expect, it } from 'vitest';
import { remoteAddressOf } from './remote-address.js';

it.each([
  ['10.0.0.1', '10.0.0.1:5'],
  ['::ffff:10.0.0.1', '10.0.0.1:5'],
  ['fd00::ffff:1', '[fd00::ffff:1]:5'],
  [undefined, ''],
])('a client at %s is shown as "%s"', (remoteAddress, shown) => {
  expect(remoteAddressOf({ remoteAddress, remotePort: 5 })).toBe(shown);
});
