import { type Merged, valuesProblem } from '@kontiki/daemon/settings';
import { authToken } from './auth-token.js';
import { discoveryOptions } from './discovery.js';
import { tlsSides } from './tls.js';

/** Checks flags against each other. @returns the first problem, with etcd's text if it has one */
export function validate(merged: Merged): string | undefined {
  const { values } = merged;
  const parts = [discoveryOptions(values), tlsSides(values), authToken(values['auth-token'])];
  return valuesProblem(merged) ?? parts.find((part) => 'problem' in part)?.problem;
}
