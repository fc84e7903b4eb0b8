import type { Target } from './target.js';
import { bbolt } from './targets/bbolt.js';
import { certificate } from './targets/certificate.js';
import { http2 } from './targets/http2.js';
import { json } from './targets/json.js';
import { jwt } from './targets/jwt.js';
import { peers } from './targets/peers.js';
import { protobuf } from './targets/protobuf.js';
import { wal } from './targets/wal.js';

export const targets: readonly Target[] = [protobuf, json, http2, peers, jwt, certificate, wal, bbolt];
