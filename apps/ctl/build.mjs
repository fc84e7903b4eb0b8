// @ts-check
import { buildCommandLineProgram, ctlConstants } from '@kontiki-tools/build/command-line-program';

await buildCommandLineProgram({
  entry: 'src/main.ts',
  constants: ctlConstants(),
  chunks: {
    // All that help and completion need.
    commands: ['src/run-process.ts'],
    // All that a call to the cluster needs.
    session: ['src/commands/with-session.ts', 'src/printers/simple.ts'],
  },
});
