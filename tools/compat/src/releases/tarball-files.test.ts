import { gzipSync } from 'node:zlib';
import { expect, it } from 'vitest';

const { differentFiles } = (await import(new URL('./tarball-files.mjs', import.meta.url).href)) as {
  differentFiles(expected: Uint8Array, actual: Uint8Array): readonly string[];
};

it('names the files of two tarballs that differ in content or mode, or that only one of them has', () => {
  const one = tarball({ 'package/same.js': 'a', 'package/changed.js': 'a'.repeat(600), 'package/old.js': '' });
  const other = tarball({ 'package/changed.js': `${'a'.repeat(599)}b`, 'package/new.js': '', 'package/same.js': 'a' });
  expect(differentFiles(one, other)).toEqual(['package/changed.js', 'package/new.js', 'package/old.js']);
  expect(differentFiles(one, one)).toEqual([]);
  const program = tarball({ 'package/same.js': 'a' }, '755');
  expect(differentFiles(tarball({ 'package/same.js': 'a' }), program)).toEqual(['package/same.js']);
});

/** A tarball as npm reads it, without the fields that are not compared. */
function tarball(files: Readonly<Record<string, string>>, mode = '644'): Uint8Array {
  const parts = Object.entries(files).map(([path, content]) => {
    const file = Buffer.alloc(512 + Math.ceil(content.length / 512) * 512);
    file.write(path);
    file.write(mode, 100);
    file.write(content.length.toString(8), 124);
    file.write(content, 512);
    return file;
  });
  return gzipSync(Buffer.concat([...parts, Buffer.alloc(1024)]));
}
