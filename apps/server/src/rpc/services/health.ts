import { health } from '@kontiki/proto';
import type { Availability } from '../../availability/availability.js';
import { ServerError } from '../../errors.js';
import { type Service, service } from '../service.js';

const { SERVING, NOT_SERVING, SERVICE_UNKNOWN } = health.HealthCheckResponse_ServingStatus;

/** What gRPC health checks are told. */
export class ServingStatus {
  #isServing = true;
  #isOutOfService: boolean;
  readonly #listeners = new Set<() => void>();

  constructor(availability: Pick<Availability, 'isOutOfService' | 'onChange'>) {
    this.#isOutOfService = availability.isOutOfService;
    availability.onChange(() => {
      if (availability.isOutOfService === this.#isOutOfService) return;
      this.#isOutOfService = availability.isOutOfService;
      for (const listener of this.#listeners) listener();
    });
  }

  get value(): health.HealthCheckResponse_ServingStatus {
    return this.#isServing && !this.#isOutOfService ? SERVING : NOT_SERVING;
  }

  set isServing(isServing: boolean) {
    this.#isServing = isServing;
    for (const listener of this.#listeners) listener();
  }

  /** @returns the function that ends the calls */
  onChange(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }
}

/** gRPC health checks. Only the server as a whole (service "") has a status. */
export function healthService(status: ServingStatus): Service {
  return service(health.HealthDefinition, {
    check({ service: name }) {
      if (name !== '') throw new ServerError('HealthUnknownService');
      return { status: status.value };
    },

    list: () => ({ statuses: [{ key: '', value: { status: status.value } }] }),

    watch(stream) {
      return stream.receive(({ service: name }) => {
        const send = (): void => void stream.write({ status: name === '' ? status.value : SERVICE_UNKNOWN });
        send();
        const stopListening = name === '' ? status.onChange(send) : () => {};
        // The call stays open until the client cancels it.
        return new Promise((resolve) =>
          stream.onCancel(() => {
            stopListening();
            resolve();
          }),
        );
      });
    },
  });
}
