import { useState } from "preact/hooks";
import { hex } from "../bytes.ts";
import { nounOf, titleOf } from "../elements.tsx";
import { useRead } from "../read.ts";
import { report, tell, useSpace, useWrite } from "../state.ts";
import "../styles/trash.css";
import { moment, type Time, When } from "../times.tsx";
import { Empty, Sheet } from "../widgets.tsx";

interface Item {
  element: Uint8Array;
  type: string;
  title: string;
  author: Uint8Array;
  deleted_by: Uint8Array;
  time: Time;
  until: Time | null;
}

interface TrashView {
  enabled: boolean;
  total: number;
  items: Item[];
}

const pageLength = 50;

/** What the user may restore: its own things, and for an admin everyone's. */
export function Trash() {
  const { isAdmin } = useSpace();
  const [skip, setSkip] = useState(0);
  const view = useRead<TrashView>("view_trash", { limit: pageLength, skip });
  if (!view) return null;
  if (view.total === 0) {
    return (
      <Empty icon="trash" title={view.enabled ? "The trash is empty" : "This space has no trash"}>
        {view.enabled ? "Deleted messages, documents and tasks can be restored here." : "It was founded by an older release, so deletions are final."}
      </Empty>
    );
  }
  return (
    <Sheet title="Trash" about={isAdmin ? "What anyone has deleted. It comes back with its parts." : "Deleted things of yours. They come back with their parts."}>
      <ul class="trash" aria-label="Deleted things">
        {view.items.map((item) => (
          <Row key={hex(item.element)} item={item} />
        ))}
      </ul>
      {skip > 0 && <button onClick={() => setSkip(skip - pageLength)}>Newer</button>}
      {skip + pageLength < view.total && <button onClick={() => setSkip(skip + pageLength)}>Older</button>}
    </Sheet>
  );
}

function Row({ item }: { item: Item }) {
  const { client, canWrite, isMe, nameOf } = useSpace();
  const write = useWrite();
  const [noun, title] = [nounOf(item.type), titleOf({ ...item, state: "live" })];
  const restore = () => void write(`restore the ${noun}`, "restore_element", { element: item.element });
  const erase = () => {
    if (!confirm(`Erase what you wrote in this ${noun} from every device? Nobody can restore it.`)) return;
    client.write("erase_text", { element: item.element }).then(
      () => tell("Your text is being erased. Devices that are offline drop it when they reconnect."),
      (error) => report(`erase the ${noun}`, error),
    );
  };
  return (
    <li>
      <span>
        {title}{" "}
        <small class="muted">
          {noun} by {nameOf(item.author)}, deleted by {nameOf(item.deleted_by)} <When time={item.time} />
          {item.until !== null && `, kept until ${moment(item.until)}`}
        </small>
      </span>
      {canWrite && (
        <button aria-label={`Restore ${title}`} onClick={restore}>
          Restore
        </button>
      )}
      {canWrite && isMe(item.author) && item.until !== null && (
        <button aria-label={`Erase now: ${title}`} onClick={erase}>
          Erase now
        </button>
      )}
    </li>
  );
}
