// The question before a space leaves this browser, and with the last one the user's key.
import { useEffect, useRef, useState } from "preact/hooks";
import type { SpaceSummary } from "../../src/account.ts";
import type { Client } from "../../src/client.ts";
import { setOffload } from "../agents/offload.ts";
import { explain } from "../state.ts";
import { namesOf, SaveRecovery } from "./recovery.tsx";

export interface Removal {
  space: SpaceSummary;
  /** The other spaces that use its key. */
  others: SpaceSummary[];
}

export function RemovalDialog({ client, space, others, onClose }: Removal & { client: Client; onClose: () => void }) {
  const all = [space, ...others];
  const withOwnKey = all.filter(({ isDevice }) => !isDevice);
  const shared = others.length > 0;
  const dialog = useRef<HTMLDialogElement>(null);
  const [unsaved, setUnsaved] = useState(withOwnKey.filter(({ recoverable }) => !recoverable));
  const [busy, setBusy] = useState(false);
  const [failure, setFailure] = useState<string>();
  useEffect(() => dialog.current?.showModal(), []);
  const remove = async (spaces: SpaceSummary[]) => {
    const ids = spaces.map(({ id }) => id);
    setBusy(true);
    try {
      for (const spaceID of ids) setOffload({ spaceID }, false);
      await client.account.forget(...ids);
      dialog.current?.close();
    } catch (error) {
      setFailure(explain(error));
      setBusy(false);
    }
  };
  return (
    <dialog ref={dialog} class="question-dialog" aria-labelledby="removal-question" onClose={onClose}>
      <h2 id="removal-question">Remove {space.name} from this browser?</h2>
      <p>Changes that no one else has yet are lost, and so are this browser's recordings.</p>
      {shared ? (
        <p>
          You use the same key in <strong>{namesOf(others)}</strong>. Unless you remove all, the key stays, and the next user of this browser can
          return to {space.name} as you.
        </p>
      ) : (
        <p>Your key is removed too, so that the next user of this browser cannot act as you.</p>
      )}
      {space.isDevice && <p class="muted">This is a linked device. To come back, link it again from your other browser.</p>}
      {withOwnKey.length > 0 && (
        <>
          <p class={unsaved.length > 0 ? "notice" : "muted"} role="status">
            {unsaved.length > 0
              ? `No recovery file has ${namesOf(unsaved)}. Without your key you can return only as a new user, and only an owner can appoint another.`
              : "A recovery file has your key. Check that you have the file, and take it with you."}
          </p>
          <SaveRecovery client={client} onSaved={() => setUnsaved([])} />
        </>
      )}
      {failure && (
        <p class="error" role="alert">
          Could not remove it: {failure}
        </p>
      )}
      <div class="actions">
        <button onClick={() => dialog.current?.close()}>Cancel</button>
        {shared && (
          <button disabled={busy} onClick={() => void remove([space])}>
            Remove only this space
          </button>
        )}
        <button class="error" disabled={busy} onClick={() => void remove(all)}>
          {shared ? "Remove all and my key" : "Remove it and my key"}
        </button>
      </div>
    </dialog>
  );
}
