import { library } from '@kontiki-tools/build/tsup';

export default library('src/index.ts', 'src/json/index.ts', 'src/gen/tags.ts', 'src/adapters/grpc.ts');
