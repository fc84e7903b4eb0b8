/* An instance with a job each second: `schedule-main.ts FILE ENDPOINT...`. It imports only packages, since it runs on their builds. */
import { appendFileSync } from 'node:fs';
import { createClient } from '@kontiki/client';
import { schedule, type Timetable } from '@kontiki/client/recipes';

const EACH_SECOND: Timetable = { nextRun: (after) => new Date((Math.floor(after.getTime() / 1_000) + 1) * 1_000) };

const [file, ...endpoints] = process.argv.slice(2);
const client = createClient({ endpoints, timeout: '1s' });
client.on('reset', (error) => {
  console.error(error);
  process.exit(1);
});
process.on('disconnect', () => process.exit(1));
// The line is in the file before the task ends, so no kill hides a run.
await schedule(client, 'job', EACH_SECOND, ({ time, fencingToken }) =>
  appendFileSync(file!, `${time.getTime()} ${fencingToken}\n`),
);
