import type { Flag } from '../../command-line/flag.js';

/** For a place that may be `s3://bucket/prefix`. */
export const s3Flags: readonly Flag[] = [
  {
    name: 's3-endpoint',
    type: 'string',
    usage: 'URL of the S3 service (default: AWS_ENDPOINT_URL, or Amazon S3)',
  },
  {
    name: 's3-addressing-style',
    type: 'string',
    usage: 'S3 bucket addressing: path or virtual (default: from the AWS profile, or auto)',
  },
  {
    name: 's3-metadata-service',
    type: 'bool',
    usage: 'ask the metadata service of this machine or container for credentials',
  },
];

export const RECIPIENT: Flag = {
  name: 'recipient',
  type: 'strings',
  usage: 'encrypt with this age public key (age1…); can be repeated',
};

export const IDENTITY_FILE: Flag = {
  name: 'identity-file',
  type: 'string',
  usage: 'age secret key file, for decrypting a backup or snapshot',
};

export const TEMP_DIR: Flag = {
  name: 'temp-dir',
  type: 'string',
  usage: 'directory for temporary files, with room for a snapshot',
};

export const CHAIN: Flag = {
  name: 'chain',
  type: 'uint',
  usage: 'use only the chain with this number, as shown by `backup list`',
};

export const USERS_FROM: Flag = {
  name: 'users-from',
  type: 'string',
  choices: ['before', 'after'],
  usage: 'if the users and roles at the revision are unknown, use those recorded "before" or "after" it',
};
