// The part of Settings in which a space's founder renames or deletes it.
import { useEffect, useRef, useState } from "preact/hooks";
import { deleteSpace, renameSpace } from "../../src/founder.ts";
import { setOffload } from "../agents/offload.ts";
import { clip } from "../bytes.ts";
import { ExportSpace } from "../export/space.tsx";
import { useNames } from "../names.ts";
import { useLoaded } from "../read.ts";
import { maxName } from "../spaces/founding.tsx";
import { loadSpaces } from "../spaces/known.ts";
import { explain, report, useSpace } from "../state.ts";
import { count, submitTo } from "../widgets.tsx";

/** The server checks the same. */
export function FounderPanel() {
  const { client, role, canWrite, isDevice, isMe } = useSpace();
  const { founder } = useNames(client);
  const [isAsking, setAsking] = useState(false);
  const isOwnSpace = client.servers.isFounded && founder !== undefined && isMe(founder);
  if (!isOwnSpace || !canWrite || isDevice || role !== "owner") return null;
  return (
    <section class="panel">
      <h2>This space, for all its members</h2>
      <Renaming />
      <p class="muted">You have founded it. Deleting it frees one of the places that its server allows you.</p>
      <p>
        <button class="error" onClick={() => setAsking(true)}>
          Delete this space
        </button>
      </p>
      {isAsking && <DeletionDialog onClose={() => setAsking(false)} />}
    </section>
  );
}

function Renaming() {
  const { client } = useSpace();
  const [typed, setTyped] = useState<string>();
  const [busy, setBusy] = useState(false);
  const name = clip(typed?.trim() ?? "", maxName).trim();
  const rename = async () => {
    setBusy(true);
    try {
      await renameSpace(client, name);
      setTyped(undefined);
      await loadSpaces(client);
    } catch (error) {
      report("rename the space", error);
    }
    setBusy(false);
  };
  return (
    <form class="field" onSubmit={submitTo(rename)}>
      <label>
        Name of this space
        <input required autocomplete="off" maxLength={maxName} value={typed ?? client.spaceName} onInput={(e) => setTyped(e.currentTarget.value)} />
      </label>
      <button disabled={busy || name === "" || name === client.spaceName}>Rename</button>
    </form>
  );
}

function DeletionDialog({ onClose }: { onClose: () => void }) {
  const { client, memberCount } = useSpace();
  const { account, spaceID, spaceName } = client;
  const dialog = useRef<HTMLDialogElement>(null);
  const sharingKey = useLoaded(spaceID, () => account.sharingKeyWith(spaceID));
  const [isExporting, setExporting] = useState(false);
  const [busy, setBusy] = useState(false);
  const [failure, setFailure] = useState<string>();
  useEffect(() => dialog.current?.showModal(), []);
  const remove = async () => {
    setBusy(true);
    try {
      await deleteSpace(client);
    } catch (error) {
      setFailure(explain(error));
      return setBusy(false);
    }
    dialog.current?.close();
    setOffload(client, false);
    await account.forget(spaceID).catch((error) => report("remove this browser's copy of the deleted space", error));
  };
  return (
    <dialog ref={dialog} class="question-dialog" aria-labelledby="deletion-question" onClose={onClose}>
      <h2 id="deletion-question">Delete {spaceName} for good?</h2>
      <p>
        Its servers and this browser delete all its messages, documents, files and other work, and its links and invitations stop working. This
        browser's recordings go too{sharingKey?.length === 0 && ", and so does your key, since no other space here uses it"}.
      </p>
      <p>
        {memberCount > 1 && `It has ${count(memberCount - 1, "other member")}. `}
        Other browsers that have a copy say that you have deleted it, and can read that copy until it is removed there. Earlier backups of the
        server keep it too.
      </p>
      <p>
        <strong>Export first what you want to keep.</strong> You cannot undo this.
      </p>
      <ExportSpace onBusy={setExporting} />
      {failure && (
        <p class="error" role="alert">
          Could not delete it: {failure}
        </p>
      )}
      <div class="actions">
        <button onClick={() => dialog.current?.close()}>Keep it</button>
        <button class="error" disabled={busy || isExporting || !sharingKey} onClick={() => void remove()}>
          Delete it
        </button>
      </div>
    </dialog>
  );
}
