#!/usr/bin/env node
// The default command of the image. It is kontikid, unless the container counts on the scripts of Bitnami's image: without them
// the member would convert the data and never be ready, have no password, or store nothing in its volume.
import { existsSync, readdirSync } from 'node:fs';

const { env } = process;

// The image has links to this file in the places of those scripts.
if (process.argv[1].startsWith('/opt/bitnami/')) {
  refuse(
    `this image does not have Bitnami's ${process.argv[1]}. Use the chart of Kontiki, which takes over the volumes`,
  );
}
const problem = findProblem();
if (problem !== undefined && !hasOwnData()) refuse(problem);
// The server may start the process anew, so all output comes after this.
await import('./server/dist/main.js');
if (env.ALLOW_NONE_AUTHENTICATION && !setting('LISTEN_CLIENT_URLS') && !setting('CONFIG_FILE')) {
  console.error(
    "kontikid: unlike Bitnami's image, this one listens on loopback: set ETCD_LISTEN_CLIENT_URLS for other clients",
  );
}

function findProblem() {
  if (env.ETCD_ON_K8S === 'yes') {
    return "Bitnami's chart (ETCD_ON_K8S) needs scripts that this image does not have. Use the chart of Kontiki, which takes over the volumes";
  }
  const password = ['ETCD_ROOT_PASSWORD', 'ETCD_ROOT_PASSWORD_FILE'].find((name) => env[name]);
  if (password !== undefined) {
    return `${password} has no effect in this image. Remove it; if the data has no users yet, set ETCD_INITIAL_ROOT_PASSWORD_FILE, or run "etcdctl user add root" and "etcdctl auth enable"`;
  }
  if (existsSync('/bitnami/etcd') && !setting('DATA_DIR') && !setting('CONFIG_FILE')) {
    return 'the data would not be in the volume /bitnami/etcd. Set ETCD_DATA_DIR=/bitnami/etcd/data, and run as user 1001';
  }
  return undefined;
}

/** A member that has run with these settings before goes on. */
function hasOwnData() {
  // Only the server reads that file, and it may name any directory.
  if (setting('CONFIG_FILE')) return true;
  const snap = `${setting('DATA_DIR') || `${setting('NAME') || 'default'}.etcd`}/member/snap`;
  try {
    // In format 1 `db` is a directory; that of etcd is a file.
    const entries = readdirSync(snap, { withFileTypes: true });
    return entries.some((entry) => entry.isDirectory() && /^(db|kontiki-db)/.test(entry.name));
  } catch {
    // There is no such directory, or the server could not read it either.
    return false;
  }
}

function setting(name) {
  return env[`KONTIKI_${name}`] || env[`ETCD_${name}`];
}

function refuse(reason) {
  console.error(`kontikid: ${reason}. Nothing was changed. See docs/coming-from/bitnami.md`);
  process.exit(2);
}
