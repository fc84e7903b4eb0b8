import { library } from '@kontiki-tools/build/tsup';

export default library(
  'src/index.ts',
  'src/node/index.ts',
  'src/level/index.ts',
  'src/abstract-level/index.ts',
  'src/testing/index.ts',
);
