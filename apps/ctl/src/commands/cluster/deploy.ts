import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { folderPathOf } from '../../administration/administrator.js';
import { lastDelivery } from '../../administration/delivery.js';
import { refuseFlags } from '../../administration/flag-values.js';
import { checkAdminExpiry } from '../../cluster-folder/admin-expiry.js';
import { ClusterFolder, type Holder } from '../../cluster-folder/cluster-folder.js';
import { readOwnCertificate } from '../../cluster-folder/holder-files.js';
import type { Invocation, Run } from '../../command-line/command.js';
import { addDeployments, createDeploymentId, readWanted } from '../../deploy/folder/wanted.js';
import { describeStep } from '../../deploy/plan/describe.js';
import type { DeployOptions, Facts, Found, Service } from '../../deploy/plan/model.js';
import { type Plan, planDeployment } from '../../deploy/plan/plan.js';
import { inspect } from '../../deploy/remote/inspect.js';
import { RemoteShell, UnreachableError } from '../../deploy/remote/ssh.js';
import { Deployment } from '../../deploy/run/deployment.js';
import { TunnelledCluster } from '../../deploy/run/tunnelled-cluster.js';
import { badArguments } from '../../process/exit.js';
import type { Host } from '../../process/host.js';
import { checkBackupFlags } from './backup-flags.js';

export const deploy: Run = async (invocation) => {
  const { flags, host } = invocation;
  const options = optionsOf(invocation);
  const path = folderPathOf(invocation);
  await using folder = await (flags.isOn('dry-run') ? ClusterFolder.open(path) : ClusterFolder.openToChange(path));
  if (options.filesOnly === undefined) await checkAdminExpiry(folder);
  const wanted = await readWanted(folder, (holder) => checkHolder(folder, holder));
  if (wanted.backup !== undefined) checkBackupFlags(folder, wanted.backup.command);
  const names = wanted.services.map(({ name }) => name);
  const unknown = [...(options.filesOnly ?? []), ...options.start].find((name) => !names.includes(name));
  if (unknown !== undefined) throw badArguments(`the folder has no ${unknown}: name some of ${names.join(', ')}`);
  const debian = flags.isSet('package') ? await readPackage(flags.text('package')) : undefined;

  const services = wanted.services.filter(({ name }) => options.filesOnly?.includes(name) ?? true);
  await using machines = await connect(invocation, services);
  using cluster = new TunnelledCluster(invocation, folder);
  const facts = new Map<string, Facts>();
  const inspections = services.map(async (service) => {
    const shell = machines.shells.get(service.machine);
    if (shell === undefined) return;
    const found = await inspect(shell, service, debian).catch((cause: Error) => {
      throw new Error(`${service.machine} cannot be inspected: ${cause.message}`, { cause });
    });
    facts.set(service.name, found);
    if (service.role === 'member') await cluster.add(service, shell);
  });
  for (const result of await Promise.allSettled(inspections)) if (result.status === 'rejected') throw result.reason;
  const running = services.filter(
    ({ role, name }) => role === 'member' && (facts.get(name)?.state ?? 'stopped') !== 'stopped',
  );
  const asked = options.filesOnly === undefined ? running.map(({ name }) => name) : [];
  const found: Found = { facts, ...(await cluster.survey(asked)) };

  const plan = planDeployment(wanted, found, options);
  if (plan.refusals.length > 0) {
    const problems =
      found.cluster === undefined
        ? [...cluster.problems].map(([name, problem]) => `${name} is not ready: ${problem}`)
        : [];
    throw new Error(['nothing was changed.', ...plan.refusals.map((each) => `${each}.`), ...problems].join('\n'));
  }
  for (const line of [...wanted.notes, ...plan.warnings.map((each) => `Warning: ${each}.`)])
    host.stderr.write(`${line}\n`);
  if (plan.steps.length > 0)
    host.stdout.write(`Plan:\n${plan.steps.map((step, i) => `  ${i + 1}. ${describeStep(step)}\n`).join('')}`);
  if (!flags.isOn('dry-run')) {
    // If no machine has files that the folder does not know, the folder is as new as their deployments.
    const isCurrent = facts.size === names.length && !options.overwrites;
    const recorded = isCurrent ? [...facts.values()].flatMap(({ record }) => record?.deployment ?? []) : [];
    const id = createDeploymentId();
    await addDeployments(folder, [...recorded, ...(plan.steps.length > 0 ? [id] : [])]);
    const { shells } = machines;
    await perform(
      host,
      plan,
      new Deployment({ id, invocation, options, folder, wanted, facts, shells, cluster, debian }),
    );
  }
  if (plan.left.length > 0)
    throw new Error(['not everything matches the folder.', ...plan.left.map((each) => `${each}.`)].join('\n'));
  host.stdout.write(`${conclusion(invocation, plan)}\n`);
};

function optionsOf({ args, flags }: Invocation): DeployOptions {
  const isFilesOnly = flags.isOn('files-only');
  if (isFilesOnly) refuseFlags(flags, ['start', 'allow-downtime', 'wait'], '--files-only starts nothing');
  if (args.some((word) => word.endsWith('.deb'))) {
    throw badArguments(`--package takes one file: name only one, and not also ${args.at(-1)}`);
  }
  if (isFilesOnly !== args.length > 0) {
    throw badArguments(
      'names go with --files-only, as in --files-only m1 m2. To start a stopped member, use --start NAME',
    );
  }
  if (!flags.isSet('package')) refuseFlags(flags, ['allow-downgrade'], 'it belongs to --package');
  return {
    filesOnly: isFilesOnly ? args : undefined,
    start: flags.list('start'),
    allowsDowntime: flags.isOn('allow-downtime'),
    allowsDowngrade: flags.isOn('allow-downgrade'),
    overwrites: flags.isOn('overwrite'),
  };
}

/** A member must never get a certificate with which it cannot start. */
async function checkHolder(folder: ClusterFolder, holder: Holder): Promise<string | undefined> {
  await readOwnCertificate(folder, holder, await folder.trustedBy('member'));
  return (await lastDelivery(folder, holder.name))?.sha256;
}

function readPackage(path: string): Promise<Uint8Array> {
  return readFile(path).catch((cause: Error) => {
    throw badArguments(
      `--package cannot be read (${cause.message}): docs/install.md says how to get the Debian package`,
    );
  });
}

/** Logs in to one machine after the other, because each may ask a question. Those that are unreachable get no shell. */
async function connect(
  { flags, host }: Invocation,
  services: readonly Service[],
): Promise<AsyncDisposable & { readonly shells: ReadonlyMap<string, RemoteShell> }> {
  const shells = new Map<string, RemoteShell>();
  // OpenSSH for Windows cannot share a connection.
  const sockets = process.platform === 'win32' ? undefined : await mkdtemp(join(tmpdir(), 'kontiki-'));
  const close = async (): Promise<void> => {
    await Promise.all([...shells.values()].map((shell) => shell[Symbol.asyncDispose]()));
    if (sockets !== undefined) await rm(sockets, { recursive: true, force: true });
  };
  const machines = [...new Set(services.map(({ machine }) => machine))];
  host.stdout.write(`Inspecting ${machines.join(', ')}\n`);
  await host.stdout.flushed();
  for (const [i, machine] of machines.entries()) {
    const askPassword = (prompt: string): Promise<string> => host.stdin.askSecret(prompt, 'stderr');
    try {
      const controlPath = sockets && join(sockets, String(i));
      shells.set(machine, await RemoteShell.open(machine, { user: flags.text('ssh-user'), controlPath, askPassword }));
    } catch (error) {
      if (!(error instanceof UnreachableError)) throw await close().then(() => error);
      const remedy = `\`ssh ${machine}\` must work, with --ssh-user or your SSH configuration`;
      host.stderr.write(`Warning: ${machine} is unreachable. ${remedy}:\n${error.message.replace(/^/gm, '  ')}\n`);
    }
  }
  return { shells, [Symbol.asyncDispose]: close };
}

async function perform({ stdout }: Host, { steps }: Plan, deployment: Deployment): Promise<void> {
  for (const [i, step] of steps.entries()) {
    stdout.write(`[${i + 1}/${steps.length}] ${describeStep(step)}\n`);
    await stdout.flushed();
    const sentences = await deployment.perform(step).catch((cause: Error) => {
      const remedy = 'When the cause is fixed, the same command continues.';
      throw new Error(`step ${i + 1} has failed (${describeStep(step)}): ${cause.message}\n${remedy}`, { cause });
    });
    for (const sentence of sentences) stdout.write(`${sentence}\n`);
  }
}

function conclusion({ flags }: Invocation, { steps }: Plan): string {
  if (steps.length === 0) return 'Nothing to do: the machines match the folder.';
  if (flags.isOn('dry-run')) return 'Nothing was changed, because of --dry-run.';
  if (flags.isOn('files-only')) return 'The files are copied. Nothing was started or restarted.';
  return `The machines match the folder. Keep a copy of ${flags.text('dir')} in a safe place.`;
}
