import { library } from '@kontiki-tools/build/tsup';

export default library('src/index.ts', 'src/adapters/file-backend.ts', 'src/adapters/level.ts', 'src/testing/index.ts');
