/*
 * Entry point of the snapshot worker threads. It is bundled into one file, which the server keeps in memory.
 */
import { parentPort, workerData } from 'node:worker_threads';
import { sha256 } from '@kontiki/datadir';
import { nodeFileSystem } from '@kontiki/std/node';
import { withBlockingReads } from './storage/blocking-reads.js';
import { streamSnapshot } from './storage/snapshot-stream.js';
import { runSnapshotWorker } from './storage/snapshot-worker.js';

const fileSystem = withBlockingReads(nodeFileSystem);
void runSnapshotWorker(parentPort!, workerData, (view) => streamSnapshot(fileSystem, view, sha256()));
