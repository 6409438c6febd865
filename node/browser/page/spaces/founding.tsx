// The form that founds another space on the open one's server.
import { useState } from "preact/hooks";
import { formatAddress } from "../../src/address.ts";
import { passOnName } from "../../src/founder.ts";
import type { SpaceKind } from "../../src/protocol.ts";
import { clip } from "../bytes.ts";
import { explain, useSpace } from "../state.ts";
import { submitTo } from "../widgets.tsx";

/** The server's limit, in bytes. */
export const maxName = 100;

const about: Record<SpaceKind, string> = {
  project: "You own it, and invite its members.",
  personal: "Only you and your linked devices can enter it.",
};

export function Founding() {
  const { client, canWrite, isDevice } = useSpace();
  const [name, setName] = useState("");
  const [kind, setKind] = useState<SpaceKind>("project");
  const [busy, setBusy] = useState(false);
  const [failure, setFailure] = useState<string>();
  if (!canWrite) return null;
  // The new space would belong to the device's key, and not to the user.
  if (isDevice) return <p class="muted">To create a space, use the browser that linked this device.</p>;
  const found = async () => {
    setBusy(true);
    setFailure(undefined);
    try {
      const space = await client.account.joiner.found(client.spaceID, clip(name.trim(), maxName).trim(), kind);
      await passOnName(client, space).catch(() => {}); // the new space then asks for one
      location.assign(formatAddress({ space, route: "" }));
    } catch (error) {
      setFailure(explain(error));
      setBusy(false);
    }
  };
  return (
    <details class="founding">
      <summary>Create a space</summary>
      <form class="stack" onSubmit={submitTo(found)}>
        <div class="field wrap">
          <label class="wide">
            Name of the new space
            <input required autocomplete="off" maxLength={maxName} value={name} onInput={(e) => setName(e.currentTarget.value)} />
          </label>
          <label>
            Kind
            <select value={kind} onChange={(e) => setKind(e.currentTarget.value as SpaceKind)}>
              <option value="project">Project</option>
              <option value="personal">Personal</option>
            </select>
          </label>
          <button class="primary" disabled={busy || name.trim() === ""}>
            Create
          </button>
        </div>
        <p class="muted">{about[kind]} It is encrypted, so the server reads only its name and who its members are.</p>
        {failure && (
          <p class="error" role="alert">
            Could not create it: {failure}
          </p>
        )}
      </form>
    </details>
  );
}
