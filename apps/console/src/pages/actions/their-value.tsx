import { containsSecret, fromBytes, isSecretName, type Key, toBytes } from '@kontiki/transfer';
import type { JSX } from 'preact';
import { useEffect, useMemo, useState } from 'preact/hooks';
import { useSession } from '../../session/session.js';
import { Concealed } from '../../ui/concealed.js';
import { DiffView } from '../../ui/diff-view.js';
import { Problem, useTask } from '../../ui/task.js';

interface TheirValueProps {
  readonly name: Key;
  /** What the action would write, one character per byte; `undefined` if it would delete the key. */
  readonly planned: string | undefined;
}

/** The value that another client has given a key, and what an action would make of it. Nothing if the key is gone. */
export function TheirValue({ name, planned }: TheirValueProps): JSX.Element {
  const { keys } = useSession();
  const task = useTask();
  const [theirs, setTheirs] = useState<Uint8Array<ArrayBuffer>>();
  useEffect(() => void task.read(async () => setTheirs((await keys.get(name)).kv?.value)), []);
  const after = useMemo(() => (planned === undefined ? undefined : toBytes(planned)), [planned]);
  const isSecret = useMemo(
    () =>
      isSecretName(name) ||
      containsSecret(planned ?? '') ||
      (theirs !== undefined && containsSecret(fromBytes(theirs))),
    [name, planned, theirs],
  );
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard scrolls it
    <div class="their-value" tabIndex={0}>
      <Problem error={task.error} />
      {theirs !== undefined && (
        <Concealed isSecret={isSecret}>
          <DiffView name={name} before={theirs} after={after} />
        </Concealed>
      )}
    </div>
  );
}
