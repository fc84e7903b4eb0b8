import { expect, it } from 'vitest';
import { imageNodeVersion } from './image-node.js';

it("finds the version of the image's Node", () => expect(imageNodeVersion()).toMatch(/^\d+(\.\d+)*$/));
