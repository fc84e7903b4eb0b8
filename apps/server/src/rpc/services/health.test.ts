import { health } from '@kontiki/proto';
import { expect, it } from 'vitest';
import { healthService, ServingStatus } from './health.js';

const { SERVING, NOT_SERVING } = health.HealthCheckResponse_ServingStatus;

it('a watch gets each change of the status until it is cancelled', async () => {
  const status = new ServingStatus({ isOutOfService: false, onChange() {} });
  const written: number[] = [];
  let cancel = (): void => {};
  const stream = {
    receive: (handle: (request: { service: string }) => Promise<void>) => handle({ service: '' }),
    write: (response: { status: number }) => written.push(response.status),
    onCancel(callback: () => void) {
      cancel = callback;
    },
  };
  const ended = healthService(status).handlers['watch']!(stream as never, undefined as never);
  status.isServing = false;
  status.isServing = true;
  cancel();
  await ended;
  status.isServing = false;
  expect(written).toEqual([SERVING, NOT_SERVING, SERVING]);
});
