import { UNFINISHED_REPLACEMENT } from '@kontiki/diagnosis';
import { type Chain, endOf, pathOf, timeText, titleOf } from '../../certificates/chain.js';
import { diagnose, error, type Finding, type Requirements } from '../../certificates/diagnose.js';
import { forCell } from '../../formats/text.js';
import type { Host } from '../../process/host.js';

const DAY_MS = 86_400_000;

interface Expiry {
  /** A file or a URL. */
  readonly where: string;
  readonly certificate: string;
  readonly untilMs: number;
}

/** What `cert check` has found. */
export class Report {
  readonly nowMs: number = Date.now();
  readonly withinMs: number;
  readonly #expiries = new Map<string, Expiry>();
  readonly #findings = new Map<string, Finding & { readonly where: Set<string> }>();
  #isReplacing = false;

  constructor(withinMs: number) {
    this.withinMs = withinMs;
  }

  get errorCount(): number {
    return [...this.#findings.values()].filter(({ severity }) => severity === 'error').length;
  }

  /** Lists a certificate with its CAs, and adds what is wrong with them. @returns that */
  examine(where: string, chain: Chain, requirements: Omit<Requirements, 'nowMs' | 'withinMs'>): readonly Finding[] {
    const [leaf, ...issuers] = pathOf(chain, requirements.trusted ?? []).path;
    this.list({ where, certificate: titleOf(leaf!), untilMs: endOf(leaf!) });
    for (const issuer of issuers) this.listAuthority(`above ${where}`, titleOf(issuer), endOf(issuer));
    const findings = diagnose(chain, { ...requirements, nowMs: this.nowMs, withinMs: this.withinMs });
    this.add(where, ...findings);
    return findings;
  }

  list(expiry: Expiry): void {
    this.#expiries.set(JSON.stringify(expiry), expiry);
  }

  /** A CA is listed once, where it is first seen. */
  listAuthority(where: string, title: string, untilMs: number): void {
    const key = `${title} ${untilMs}`;
    this.#expiries.getOrInsert(key, { where, certificate: `CA ${title}`, untilMs });
  }

  /** Equal findings are printed once, with all their places. */
  add(where: string, ...findings: readonly Finding[]): void {
    for (const finding of findings) {
      const key = JSON.stringify(finding);
      this.#findings.set(key, { ...finding, where: (this.#findings.get(key)?.where ?? new Set<string>()).add(where) });
    }
  }

  /** Adds a sign of an unfinished replacement of the CA. It changes the last line, but not the exit code. */
  addReplacement(where: string, { cause, remedy }: Omit<Finding, 'severity'>): void {
    this.#isReplacing = true;
    this.add(where, { severity: 'warning', cause, remedy });
  }

  /** Runs a part of the check, whose failure must not hide the other parts. Its message has the remedy. */
  async attempt<T>(where: string, part: () => Promise<T>): Promise<T | undefined> {
    try {
      return await part();
    } catch (cause) {
      const [message = '', ...remedy] = (cause as Error).message.split('\n');
      this.add(
        where,
        error(message.startsWith(`${where}: `) ? message.slice(where.length + 2) : message, remedy.join(' ')),
      );
      return undefined;
    }
  }

  /** Errors go to standard error, so that cron sends mail only for them if the rest is discarded. */
  print({ stdout, stderr }: Host, isJson: boolean): void {
    const expiries = [...this.#expiries.values()].sort(
      (a, b) => a.untilMs - b.untilMs || a.where.localeCompare(b.where),
    );
    const findings = [...this.#findings.values()].map((each) => ({ ...each, where: [...each.where] }));
    if (isJson) {
      const certificates = expiries.map(({ untilMs, ...rest }) => ({ ...rest, expires: timeText(untilMs) }));
      stdout.write(`${JSON.stringify({ certificates, findings })}\n`);
      return;
    }
    const rows = expiries.map(({ where, certificate, untilMs }) => {
      const days = Math.trunc((untilMs - this.nowMs) / DAY_MS);
      return [timeText(untilMs), untilMs < this.nowMs ? 'expired' : `${days} days`, certificate, where].map(forCell);
    });
    const lines = rows.length === 0 ? [] : [['EXPIRES', 'LEFT', 'CERTIFICATE', 'WHERE'], ...rows];
    const widths = [0, 1, 2].map((i) => Math.max(...lines.map((line) => line[i]!.length)));
    for (const line of lines) stdout.write(`${line.map((cell, i) => cell.padEnd(widths[i] ?? 0)).join('  ')}\n`);
    for (const { severity, where, cause, remedy } of findings) {
      const text = `${where.join(', ')}: ${forCell(cause)}\n${remedy === '' ? '' : `  Remedy: ${forCell(remedy)}\n`}`;
      if (severity === 'error') stderr.write(`Problem: ${text}`);
      else stdout.write(`Warning: ${text}`);
    }
    if (this.errorCount === 0) stdout.write(`${this.#isReplacing ? UNFINISHED_REPLACEMENT : 'No problems found.'}\n`);
  }
}
