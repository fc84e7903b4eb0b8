export { type Disturbance, DisturbedStore } from './disturbed-store.js';
export { MemoryStore } from './memory-store.js';
