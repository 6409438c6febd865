// The spaces of the profile. A tab shows one of them at a time.
import { useState } from "preact/hooks";
import type { Client } from "../../src/client.ts";
import type { StoredDraft } from "../../src/drafts.ts";
import { drop, HasDrafts } from "../../src/dropping.ts";
import { isLink } from "../../src/link.ts";
import { type KnownSpace, loadSpaces, useFreshSpaces } from "../spaces/known.ts";
import { addressOf, News } from "../spaces/news.tsx";
import { explain } from "../state.ts";
import { IconButton, submitTo } from "../widgets.tsx";
import { DiscardingDialog } from "./discarding.tsx";
import { type Removal, RemovalDialog } from "./removal.tsx";

/** Returns the fragment with which this page follows a link, which may lead to another host of the page. */
function fragmentOf(text: string): string {
  const url = URL.parse(text.trim());
  if (!url || !isLink(url.hash)) throw new Error("That is not an invitation link. Paste all of it, with the part after the #.");
  return new URLSearchParams(url.hash).has("at") ? url.hash : `${url.hash}&at=${encodeURIComponent(url.origin)}`;
}

const aboutDropping = "Frees its storage. You stay a member, and the space is fetched again when you open it.";

export function Spaces({ client }: { client: Client }) {
  const { account, spaceID } = client;
  const [removal, setRemoval] = useState<Removal>();
  const spaces = useFreshSpaces(client);
  const [dropping, setDropping] = useState(false);
  const [question, setQuestion] = useState<{ space: KnownSpace; drafts: StoredDraft[] }>();
  const [link, setLink] = useState("");
  const [failure, setFailure] = useState<string>();
  const fail = (error: unknown) => setFailure(explain(error));
  const list = () => loadSpaces(client).catch(fail);
  const dropCopy = async (space: KnownSpace, discarded?: StoredDraft[]) => {
    setQuestion(undefined);
    setFailure(undefined);
    setDropping(true);
    try {
      const stored = await account.profile.space(space.id);
      if (stored) await drop(account, stored, discarded);
    } catch (error) {
      if (error instanceof HasDrafts) setQuestion({ space, drafts: error.drafts });
      else setFailure(`This browser keeps ${space.name}: ${explain(error)}.`);
    }
    await list();
    setDropping(false);
  };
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
      <ul class="rows space-rows" aria-label="Spaces">
        {spaces.map((space) => (
          <li key={space.id}>
            <div>
              <strong>{space.name}</strong>
              <p class="muted">{space.host}</p>
              {space.id !== spaceID && <News space={space} />}
            </div>
            <span class="buttons">
              {space.id === spaceID ? (
                <span class="chip">In this tab</span>
              ) : (
                <button aria-label={`Open ${space.name}`} onClick={() => location.assign(addressOf(space))}>
                  Open
                </button>
              )}
              {space.id !== spaceID && space.stored && space.ending !== "deleted" && (
                <button aria-label={`Drop the copy of ${space.name}`} title={aboutDropping} disabled={dropping} onClick={() => void dropCopy(space)}>
                  Drop the copy
                </button>
              )}
              <IconButton icon="trash" label={`Remove ${space.name} from this browser`} onClick={() => void askToRemove(space.id).catch(fail)} />
            </span>
          </li>
        ))}
      </ul>
      {failure && (
        <p class="error" role="alert">
          {failure}
        </p>
      )}
      {question && (
        <DiscardingDialog
          spaceName={question.space.name}
          drafts={question.drafts}
          onDiscard={() => void dropCopy(question.space, question.drafts)}
          onClose={() => setQuestion(undefined)}
        />
      )}
      {removal && <RemovalDialog client={client} {...removal} onClose={closeRemoval} />}
      <form class="field" onSubmit={submitTo(join)}>
        <label>
          Invitation to another space
          <input required autocomplete="off" value={link} placeholder="Paste its link" onInput={(e) => setLink(e.currentTarget.value)} />
        </label>
        <button>Join</button>
      </form>
    </div>
  );
}
