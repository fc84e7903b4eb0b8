import { readCertificates } from '@kontiki/daemon/tls';
import { type Chain, endOf, includes, pemOf, timeText } from '../certificates/chain.js';
import { replaceFile } from '../files/durable-files.js';

/** Replaces certificate files, and says until when each is valid. */
export async function writeChains(renewed: ReadonlyMap<string, Chain>, say: (line: string) => void): Promise<void> {
  for (const [file, chain] of renewed) {
    const before = await readCertificates(file).catch(() => []);
    await replaceFile(file, pemOf(chain));
    const changed = chain.find((each) => !includes(before, each)) ?? chain[0]!;
    say(`${file} is valid until ${timeText(endOf(changed))}`);
  }
}
