import { isServerError, TransferError } from '@kontiki/transfer';
import type { JSX } from 'preact';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { Code, GatewayError } from '../api/gateway.js';
import { t } from '../i18n/index.js';
import { useSession } from '../session/session.js';

export interface Task {
  readonly isBusy: boolean;
  /** Of the last call that has ended. */
  readonly error: Error | undefined;
  /** Forgets the error, because its cause may be gone. One that says that a change may have been applied stays. */
  clearError(): void;
  /** Runs a call, shows that it is running, and keeps its error. A call that was started later wins. */
  run(call: () => Promise<void>): Promise<void>;
  /**
   * {@link run} for a call that changes nothing. It is repeated for as long as its error may pass, so that the error
   * ends with its cause. A call that goes on for long reports with `onRecovered` that it works.
   * @returns when the first attempt has ended
   */
  read(call: (onRecovered: () => void) => Promise<void>): Promise<void>;
}

/** Pause before a read is repeated. */
const RETRY_MS = 2000;
/** A member can come back, and a permission can be granted. */
const PASSING_CODES: readonly number[] = [Code.Unavailable, Code.PermissionDenied];

/** @param inputs  of a call that the user starts. Its error ends when they change, or when the member recovers */
export function useTask(inputs?: readonly unknown[]): Task {
  const session = useSession();
  const [state, setState] = useState<{ readonly isBusy: boolean; readonly error?: Error }>({ isBusy: false });
  const generation = useRef(0);
  useEffect(() => () => void generation.current++, []);
  const clearError = (): void =>
    setState((before) => {
      const { isBusy, error } = before;
      return error === undefined || (error instanceof GatewayError && error.isOutcomeUnknown) ? before : { isBusy };
    });
  useLayoutEffect(clearError, inputs === undefined ? [] : [...inputs, session.recoveries.value]);
  const start = (call: Parameters<Task['read']>[0], isRepeated: boolean): Promise<void> => {
    const current = ++generation.current;
    const isLatest = (): boolean => current === generation.current;
    const attempt = async (): Promise<void> => {
      try {
        await call(() => isLatest() && setState({ isBusy: true }));
        if (isLatest()) setState({ isBusy: false });
      } catch (error) {
        if (isLatest()) setState({ isBusy: false, error: error as Error });
        if (!(error instanceof GatewayError)) return;
        session.report(error);
        if (isRepeated && PASSING_CODES.includes(error.code)) setTimeout(() => isLatest() && attempt(), RETRY_MS);
      }
    };
    setState((before) => ({ ...before, isBusy: true }));
    return attempt();
  };
  return {
    isBusy: state.isBusy,
    error: state.error,
    clearError,
    run: (call) => start(call, false),
    read: (call) => start(call, true),
  };
}

interface ProblemProps {
  readonly error: Error | undefined;
  /** Whether something else says what has become of a change. */
  readonly isOutcomeTold?: boolean;
}

/** Explains an error, with the text of the server. Nothing without an error. */
export function Problem({ error, isOutcomeTold = false }: ProblemProps): JSX.Element | null {
  if (error === undefined) return null;
  const isUnknown = error instanceof GatewayError && error.isOutcomeUnknown && !isOutcomeTold;
  const explained = isUnknown
    ? t('error.unknown')
    : isOutcomeTold && error instanceof TransferError
      ? undefined
      : explanationOf(error);
  return (
    <p class="problem" role="alert">
      {explained !== undefined && <strong>{explained} </strong>}
      {error instanceof TransferError ? t(error.code, error.values) : error.message}
    </p>
  );
}

function explanationOf(error: Error): string | undefined {
  if (error instanceof TransferError)
    return t(error.code.startsWith('transfer.export') ? 'export.refused' : 'import.refused');
  if (!(error instanceof GatewayError)) return undefined;
  if (isServerError(error, 'CertificateAtGateway')) return t('error.certificate');
  if (error.code === Code.Unavailable)
    return t(/^etcdserver:/.test(error.message) ? 'error.cluster' : 'error.unavailable');
  if (error.code === Code.PermissionDenied) return t('error.permission');
  if (isServerError(error, 'Compacted')) return t('error.compacted');
  if (isServerError(error, 'NoSpace')) return t('error.space');
  if (isServerError(error, 'InvalidAuthMgmt')) return t('error.root');
  if (isServerError(error, 'PasswordTooLong')) return t('error.longPassword');
  if (isServerError(error, 'RequestTooManyRequests')) return t('error.busy');
  return undefined;
}
