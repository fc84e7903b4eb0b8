/**
 * The JSON format of etcd's gateway: conversion of messages by type name, and the HTTP path of each method.
 *
 * @packageDocumentation
 */

export { fromJson } from './from-json.js';
export { JsonLength } from './json-length.js';
export { JsonTranscoder } from './json-transcoder.js';
export { JsonNumber, JsonObject, jsonValues } from './parse.js';
export { httpPathOf, methodsByHttpPath } from './routes.js';
export { messagesOf } from './schema.js';
export { type JsonMessage, type JsonValue, toJson } from './to-json.js';
