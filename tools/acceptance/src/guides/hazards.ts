/** A line of a guide that would damage a cluster or a machine in production. */
export interface Hazard {
  readonly line: number;
  readonly problem: string;
}

interface Rule {
  readonly pattern: RegExp;
  /** A trial is a `<!-- trial:` comment or a `<details>` block, which prepares an example. The rest is for production. */
  readonly where: 'trials' | 'procedures' | 'everywhere';
  readonly problem: string;
}

const RULES: readonly Rule[] = [
  {
    pattern: /ctl\b.* (?:put|del|txn|edit)\b.*\/registry\b/,
    where: 'everywhere',
    problem: "changes Kubernetes' keys behind its API server; use kubectl",
  },
  {
    pattern: /ctl\b.* (?:del\b|put (?!greeting\b))/,
    where: 'procedures',
    problem: 'deletes keys, or writes another than "greeting"',
  },
  {
    pattern: /\bkill (?:-9|--signal KILL)\b|\brm -r|\bdd of=/,
    where: 'procedures',
    problem: 'causes a fault; put it into a trial',
  },
  {
    // On the machines of a test cluster, a trial has to use the members' directories.
    pattern: /(?<![\w$])(?<!\bssh 10\.0\.0\..*)\/(?:var|etc)\//,
    where: 'trials',
    problem: 'uses a directory that a real member may have',
  },
  {
    pattern: /^(?!.*\[ -e ).*(?<!>)> *\/etc\/|\bcp .* \/etc\/(?!\S*kontiki|systemd\/system$)/,
    where: 'everywhere',
    problem: 'overwrites a configuration that may exist',
  },
  {
    pattern: /^(?!.*\[ -e ).*openssl req -x509 .*-days \d{3}/,
    where: 'everywhere',
    problem: 'overwrites a certificate authority that may exist',
  },
  { pattern: /\buser add "?\w+:[^$]/, where: 'everywhere', problem: 'sets a password that everybody knows' },
  {
    pattern: /\bmember (?:remove|rebuild|promote|update)\b.* [0-9a-f]{15,16}\b/,
    where: 'everywhere',
    problem: 'names an id that a real member may have',
  },
];

/** Finds commands in the `sh` and `shell` blocks of a guide that are known to do harm if they are typed as printed. */
export function findHazards(markdown: string): readonly Hazard[] {
  let isCommand = false;
  let isTrial = false;
  return markdown.split('\n').flatMap((text, i) => {
    const fence = /^ *```(\w*)/.exec(text);
    if (fence !== null) isCommand = fence[1] === 'sh' || fence[1] === 'shell';
    else if (/^(?:<details>|<!-- trial:)/.test(text)) isTrial = true;
    else if (/^(?:<\/details>|-->)/.test(text)) isTrial = false;
    if (!isCommand) return [];
    const elsewhere = isTrial ? 'procedures' : 'trials';
    const broken = RULES.filter(({ pattern, where }) => where !== elsewhere && pattern.test(text));
    return broken.map(({ problem }) => ({ line: i + 1, problem }));
  });
}
