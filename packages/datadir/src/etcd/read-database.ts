import { DatabaseReader, fileSource } from '@kontiki/bbolt';
import type { FileSystem } from '@kontiki/std';
import { SmallTables } from './small-tables.js';

/** The database file of a stopped etcd member, open for reading. */
export interface EtcdDatabase {
  readonly path: string;
  readonly reader: DatabaseReader;
  readonly tables: SmallTables;
  close(): Promise<void>;
}

/** @throws BboltError if the file is not a database, or corrupt */
export async function openEtcdDatabase(fileSystem: FileSystem, path: string): Promise<EtcdDatabase> {
  const file = await fileSystem.open(path, 'read');
  try {
    const reader = await DatabaseReader.open(await fileSource(file));
    return { path, reader, tables: await SmallTables.read(reader), close: () => file.close() };
  } catch (error) {
    await file.close();
    throw error;
  }
}
