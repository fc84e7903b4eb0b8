import { isServerError, TransferError } from '@kontiki/transfer';
import type { JSX } from 'preact';
import { useRef, useState } from 'preact/hooks';
import { Code, GatewayError } from '../api/gateway.js';
import { t } from '../i18n/index.js';
import { useSession } from '../session/session.js';

export interface Task {
  readonly isBusy: boolean;
  /** Of the last call that has ended. */
  readonly error: Error | undefined;
  /** Runs a call, shows that it is running, and keeps its error. A call that was started later wins. */
  run(call: () => Promise<void>): Promise<void>;
}

export function useTask(): Task {
  const session = useSession();
  const [state, setState] = useState<{ readonly isBusy: boolean; readonly error?: Error }>({ isBusy: false });
  const generation = useRef(0);
  return {
    isBusy: state.isBusy,
    error: state.error,
    async run(call) {
      const current = ++generation.current;
      setState((before) => ({ ...before, isBusy: true }));
      let result: { readonly isBusy: false; readonly error?: Error } = { isBusy: false };
      try {
        await call();
      } catch (error) {
        if (error instanceof GatewayError) session.report(error);
        result = { isBusy: false, error: error as Error };
      }
      if (current === generation.current) setState(result);
    },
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
  return undefined;
}
