/**
 * The JSON format of etcd's gateway: conversion of messages by type name, and the HTTP path of each method.
 *
 * @packageDocumentation
 */

export { fromJson } from './from-json.js';
export { JsonLength } from './json-length.js';
export { JsonTranscoder } from './json-transcoder.js';
export { httpPathOf } from './routes.js';
export { type JsonMessage, type JsonValue, toJson } from './to-json.js';
