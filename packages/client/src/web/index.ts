/**
 * The client for browsers: keys, transactions, watches and leases through the JSON gateway of etcd and Kontiki.
 *
 * @packageDocumentation
 */

export type { CommonOptions } from '../common-options.js';
export { EtcdError, type EtcdErrorCode, isEtcdError } from '../errors.js';
export { bytes, type Codec, json, none, text } from '../typed/codec.js';
export type { JsonForm } from '../typed/json-form.js';
export { type LeaseId, leaseId } from '../values/ids.js';
export { createClient, type WebClient, type WebClientOptions } from './client.js';
