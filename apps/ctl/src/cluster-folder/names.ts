/*
 * The fixed names in a cluster folder.
 */

/** The folder in the working directory, for commands without `--dir`. */
export const DEFAULT_FOLDER = 'cluster';
/** The common name of all members, and of nobody else. It is no user, so a member's certificate can read no key. */
export const MEMBER_NAME = 'kontiki-member';
/** The folder of the client that logs in as root. */
export const ADMIN = 'admin';
export const SETTINGS_FILE = 'settings.yml';
/** The backup service of `cluster deploy`, and the folder of its certificate. */
export const BACKUP = 'backup';
export const DEPLOY_FILE = 'deploy.yml';
export const DEFAULT_BACKUP_METRICS = '127.0.0.1:2382';
/** The ids of the deployments that the folder knows, one in each line. */
export const DEPLOYMENTS_FILE = 'deployments.txt';
/** The backup's secret key, until the operator has moved it to a safe place. */
export const BACKUP_KEY_FILE = 'backup.key';
/** The configuration with which Prometheus scrapes the members and the backup. */
export const SCRAPE_FILE = 'prometheus.yml';
export const VARIABLES_FILE = 's3.env';
