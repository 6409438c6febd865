// The spaces of the profile. A tab shows one of them at a time.
import { useEffect, useState } from "preact/hooks";
import type { SpaceSummary } from "../../src/account.ts";
import type { Client } from "../../src/client.ts";
import { isLink } from "../../src/link.ts";
import { explain } from "../state.ts";
import { IconButton, submitTo } from "../widgets.tsx";
import { type Removal, RemovalDialog } from "./removal.tsx";

/** Returns the fragment with which this page follows a link, which may lead to another host of the page. */
function fragmentOf(text: string): string {
  const url = URL.parse(text.trim());
  if (!url || !isLink(url.hash)) throw new Error("That is not an invitation link. Paste all of it, with the part after the #.");
  return new URLSearchParams(url.hash).has("at") ? url.hash : `${url.hash}&at=${encodeURIComponent(url.origin)}`;
}

export function Spaces({ client }: { client: Client }) {
  const { account, spaceID } = client;
  const [removal, setRemoval] = useState<Removal>();
  const [spaces, setSpaces] = useState<SpaceSummary[]>([]);
  const [link, setLink] = useState("");
  const [failure, setFailure] = useState<string>();
  const fail = (error: unknown) => setFailure(explain(error));
  const list = () => account.spaces().then(setSpaces, fail);
  useEffect(() => void list(), [account]);
  const askToRemove = async (id: string) => {
    const space = (await account.spaces()).find((space) => space.id === id); // a recovery file may have it by now
    if (!space) return list();
    setRemoval({ space, others: await account.sharingKeyWith(id) });
  };
  const closeRemoval = () => {
    setRemoval(undefined);
    void list();
  };
  const join = () => Promise.resolve().then(() => location.assign(fragmentOf(link))).catch(fail);
  return (
    <div class="stack">
      <ul class="rows" aria-label="Spaces">
        {spaces.map((space) => (
          <li key={space.id}>
            <div>
              <strong>{space.name}</strong>
              <p class="muted">{space.host}</p>
            </div>
            {space.id === spaceID ? (
              <span class="chip">In this tab</span>
            ) : (
              <button aria-label={`Open ${space.name}`} onClick={() => void account.show(space.id).catch(fail)}>
                Open
              </button>
            )}
            <IconButton icon="trash" label={`Remove ${space.name} from this browser`} onClick={() => void askToRemove(space.id).catch(fail)} />
          </li>
        ))}
      </ul>
      {removal && <RemovalDialog client={client} {...removal} onClose={closeRemoval} />}
      <form class="field" onSubmit={submitTo(join)}>
        <label>
          Invitation to another space
          <input required autocomplete="off" value={link} placeholder="Paste its link" onInput={(e) => setLink(e.currentTarget.value)} />
        </label>
        <button>Join</button>
      </form>
      {failure && (
        <p class="error" role="alert">
          {failure}
        </p>
      )}
    </div>
  );
}
