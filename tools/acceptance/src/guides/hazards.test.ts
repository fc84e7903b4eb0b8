import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { repositoryRoot } from '@kontiki-tools/harness';
import { expect, it } from 'vitest';
import { findHazards } from './hazards.js';

const folder = join(repositoryRoot, 'docs', 'guides');

it.each(readdirSync(folder))('the commands of %s have no known hazard', (name) => {
  expect(findHazards(readFileSync(join(folder, name), 'utf8'))).toEqual([]);
});

const procedure = (command: string): string => `\`\`\`sh\n${command}\n\`\`\`\n`;
const trial = (command: string): string => `<details>\n${procedure(command)}</details>\n`;

it.each([
  trial('etcdctl put /registry/configmaps/default/colour blue'),
  trial('kontikid --data-dir /var/lib/kontiki &'),
  trial('true') + procedure('kontikictl del greeting'),
  `<!-- trial: lose m3\n\n${procedure('rm -r m3.data')}-->\n${procedure('rm -r m2.data')}`,
  procedure('kontikictl put invoices/7 paid'),
  procedure('kill -9 "$(cat m3.pid)"'),
  procedure('ssh 10.0.0.3 sudo systemctl kill --signal KILL kontikid'),
  procedure('cat > /etc/default/kontikid << EOF'),
  procedure('cp ops/prometheus.yml /etc/prometheus'),
  procedure('openssl req -x509 -nodes -days 3650 -keyout ca.key'),
  procedure('kontikictl user add root:change-me'),
  procedure('kontikictl member rebuild 8e9e05c52164694d'),
])('finds the hazard in %j', (guide) => {
  expect(findHazards(guide)).toHaveLength(1);
});
