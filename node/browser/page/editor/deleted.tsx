import { useState } from "preact/hooks";
import { hex } from "../bytes.ts";
import { useLoaded } from "../read.ts";
import { useSpace, useWrite } from "../state.ts";
import { followErasure } from "../trash/deletion.tsx";
import { EraseButton } from "../trash/erasing.tsx";
import { readTerms } from "../trash/terms.ts";
import type { Deletion } from "../views.ts";
import { count } from "../widgets.tsx";
import { useFollowing, useWorkspace } from "./workspace.ts";

const maxShown = 300;

function excerpt({ blocks }: Deletion): string {
  const text = blocks.map((block) => block.text).filter(Boolean).join(" · ");
  if (text === "") return `${count(blocks.length, "block")} without text`;
  return text.length > maxShown ? `${text.slice(0, maxShown)}…` : text;
}

/** The newest deletions of a document's blocks, with what others typed into them meanwhile. */
export function DeletedBlocks({ document }: { document: Uint8Array }) {
  const { client, canWrite, hasSuccession, nameOf } = useSpace();
  const write = useWrite();
  const [erasures, setErasures] = useState(0); // the document's view does not change with them
  const read = async () => (await client.read("view_deleted_blocks", { document, limit: 50 })).deletions as unknown as Deletion[] | undefined;
  const deletions = useFollowing("list the deleted blocks", read, [erasures]);
  if (!deletions) return null;
  return (
    <div class="deleted">
      {canWrite && hasSuccession && <Erasure onErased={() => setErasures((n) => n + 1)} />}
      {deletions.length === 0 && <p class="muted">No blocks have been deleted from this document.</p>}
      <ul aria-label="Deleted blocks" hidden={deletions.length === 0}>
        {deletions.toReversed().map((deletion) => (
          <li key={hex(deletion.edit)}>
            <span>
              {excerpt(deletion)} <small class="muted">deleted by {nameOf(deletion.author)}</small>
            </span>
            {canWrite && <button onClick={() => void write("restore the blocks", "restore_blocks", { document, edit: deletion.edit })}>Restore</button>}
          </li>
        ))}
      </ul>
    </div>
  );
}

function Erasure({ onErased }: { onErased: () => void }) {
  const { client } = useSpace();
  const { document, session } = useWorkspace();
  const terms = useLoaded("terms", () => readTerms(client));
  if (!terms?.retention) return null;
  return (
    <div class="deleted-erasure">
      <p>Every member's device keeps deleted text for at least {terms.retention}. You can erase your own sooner.</p>
      <EraseButton
        stays
        element={document}
        noun="document"
        title="your deleted text"
        terms={terms}
        saved={() => session.sync.idle()}
        onAccepted={(erased) => followErasure(erased.then(onErased))}
      />
    </div>
  );
}
