/** Types of the entry point for browsers. Checked by the compiler, never executed. */
import { expectTypeOf } from 'vitest';
import type { CommonOptions, WebClientOptions } from '../../src/web/index.js';

expectTypeOf<WebClientOptions>().toEqualTypeOf<CommonOptions>();
