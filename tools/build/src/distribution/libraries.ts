import { execFileSync } from 'node:child_process';

/** The shared libraries of the official Node binaries, other than glibc's, with their Debian packages. */
const LIBRARY_PACKAGES: Readonly<Record<string, string>> = {
  'libatomic.so.1': 'libatomic1',
  'libgcc_s.so.1': 'libgcc-s1',
  'libstdc++.so.6': 'libstdc++6',
};
const GLIBC = /^(lib(c|dl|m|pthread|rt)\.so|ld-linux)/;

/** The packages that an executable needs. dpkg-shlibdeps would ask for the versions of the build machine's release. */
export function librariesOf(executable: string): readonly string[] {
  const options = { encoding: 'utf8', maxBuffer: 2 ** 26 } as const;
  const headers = execFileSync('readelf', ['--dynamic', '--version-info', '--wide', executable], options);
  const minor = Math.max(...new Set(headers.match(/(?<=GLIBC_2\.)\d+/g)?.map(Number)));
  const needed = [...headers.matchAll(/\(NEEDED\).*\[(.+)\]/g)].map(([, name]) => name!);
  const others = needed.filter((name) => !GLIBC.test(name));
  const unknown = others.find((name) => LIBRARY_PACKAGES[name] === undefined);
  if (unknown !== undefined || minor < 0) {
    throw new Error(`${executable} needs ${unknown ?? 'no glibc'}: build it with a Node binary from nodejs.org`);
  }
  return [`libc6 (>= 2.${minor})`, ...others.map((name) => LIBRARY_PACKAGES[name]!)];
}
