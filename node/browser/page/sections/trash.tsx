import { useState } from "preact/hooks";
import { hex } from "../bytes.ts";
import { nounOf, titleOf } from "../elements.tsx";
import { same, useLoaded, useRead } from "../read.ts";
import { useSpace, useWrite } from "../state.ts";
import { moment, When } from "../times.tsx";
import { followErasure } from "../trash/deletion.tsx";
import { EraseButton } from "../trash/erasing.tsx";
import { isShared, mayErase, neverErased, oldTextStays, readTerms, type Terms, type TrashItem, type TrashView } from "../trash/terms.ts";
import { Empty, Sheet } from "../widgets.tsx";

const pageLength = 50;

/** The user's own deleted things, and for an admin everyone's. */
export function Trash() {
  const { client, isAdmin } = useSpace();
  const [skip, setSkip] = useState(0);
  const view = useRead<TrashView>("view_trash", { limit: pageLength, skip });
  const terms = useLoaded("terms", () => readTerms(client), [view?.enabled]);
  if (!view || !terms) return null;
  if (view.total === 0) {
    return (
      <Empty icon="trash" title={view.enabled ? "The trash is empty" : "This space has no trash"}>
        {view.enabled ? "Deleted messages, documents and tasks can be restored here." : "It was founded by an older release, so deletions are final."}
      </Empty>
    );
  }
  const whose = isAdmin ? "What anyone has deleted." : "Deleted things of yours, which admins with access see too.";
  const end = terms.retention ? `Each can be restored for ${terms.retention}, and is then erased.` : "This space erases nothing.";
  return (
    <Sheet title="Trash" about={`${whose} ${end}`}>
      <ul class="trash" aria-label="Deleted things">
        {view.items.map((item) => (
          <Row key={hex(item.element)} item={item} terms={terms} />
        ))}
      </ul>
      {skip > 0 && <button onClick={() => setSkip(skip - pageLength)}>Newer</button>}
      {skip + pageLength < view.total && <button onClick={() => setSkip(skip + pageLength)}>Older</button>}
      {terms.retention && <Limits />}
    </Sheet>
  );
}

function Limits() {
  return (
    <details class="trash-limits muted">
      <summary>What stays after erasing</summary>
      <ul>
        {Object.values(neverErased).map((line) => (
          <li key={line}>{line}</li>
        ))}
        <li>Who wrote when, and what cannot be deleted: members' names, the notes of invitations, the rules of policies, and searches of rooms.</li>
      </ul>
    </details>
  );
}

function Row({ item, terms }: { item: TrashItem; terms: Terms }) {
  const { canWrite, isMe, nameOf } = useSpace();
  const write = useWrite();
  const noun = nounOf(item.type);
  const isErased = item.own_text === "erased";
  const hasLostTitle = item.title === "" && isShared(noun);
  // A private room has no title for those who are not in it.
  const standIn = noun === "room" && !isErased ? "Private or erased room" : `Erased ${noun}`;
  const title = hasLostTitle ? standIn : titleOf({ ...item, state: "live" });
  const notes = [
    item.until !== null && `${isErased ? "Your text is erased; the rest is here" : "Here"} until ${moment(item.until)}.`,
    item.before_upgrade && oldTextStays,
    item.moderated && "Only an admin can restore it.",
  ];
  const restore = () => void write(`restore the ${noun}`, "restore_element", { element: item.element });
  return (
    <li>
      <span>
        {hasLostTitle ? <em>{title}</em> : title}{" "}
        <small class="muted">
          {noun} by {nameOf(item.author)}, deleted{same(item.author, item.deleted_by) ? "" : ` by ${nameOf(item.deleted_by)}`} <When time={item.time} />
        </small>
        <small class="muted">{notes.filter(Boolean).join(" ")}</small>
      </span>
      <div class="trash-actions">
        {canWrite && !item.moderated && (
          <button aria-label={`Restore ${title}`} onClick={restore}>
            Restore
          </button>
        )}
        {canWrite && mayErase(item, isMe) && <EraseButton element={item.element} noun={noun} title={title} terms={terms} onAccepted={followErasure} />}
      </div>
    </li>
  );
}
