import { lock, rpc } from '@kontiki/proto';
import { EMPTY } from '@kontiki/std';
import { type Service, service } from '../../service.js';
import { Candidate } from './candidate.js';
import type { CandidateTurns } from './candidate-turns.js';
import { DelegatedCalls, type Services } from './delegated-calls.js';

/** The service for locks without a client library. */
export function lockService(services: Services, turns: CandidateTurns): Service {
  return service(lock.LockDefinition, {
    async lock({ name, lease }, call) {
      const [candidate, candidateKey] = await turns.run(call.client, async () => {
        const created = await Candidate.create(new DelegatedCalls(services, call), name, lease);
        return [created, await created.createKey(EMPTY)] as const;
      });
      return { header: await candidate.waitUntilOldest(candidateKey, 'MutexSessionExpired'), key: candidate.key };
    },

    async unlock({ key }, call) {
      const { header } = await new DelegatedCalls(services, call).ask(rpc.KVDefinition.methods.deleteRange, { key });
      return { header };
    },
  });
}
