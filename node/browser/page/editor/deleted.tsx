import { hex } from "../bytes.ts";
import { useSpace, useWrite } from "../state.ts";
import type { Deletion } from "../views.ts";
import { count } from "../widgets.tsx";
import { useFollowing } from "./workspace.ts";

const maxShown = 300;

function excerpt({ blocks }: Deletion): string {
  const text = blocks.map((block) => block.text).filter(Boolean).join(" · ");
  if (text === "") return `${count(blocks.length, "block")} without text`;
  return text.length > maxShown ? `${text.slice(0, maxShown)}…` : text;
}

/** The newest deletions of a document's blocks, with what others typed into them meanwhile. */
export function DeletedBlocks({ document }: { document: Uint8Array }) {
  const { client, canWrite, nameOf } = useSpace();
  const write = useWrite();
  const read = async () => (await client.read("view_deleted_blocks", { document, limit: 50 })).deletions as unknown as Deletion[] | undefined;
  const deletions = useFollowing("list the deleted blocks", read, []);
  if (!deletions) return null;
  if (deletions.length === 0) return <p class="deleted muted">No blocks have been deleted from this document.</p>;
  return (
    <ul class="deleted" aria-label="Deleted blocks">
      {deletions.toReversed().map((deletion) => (
        <li key={hex(deletion.edit)}>
          <span>
            {excerpt(deletion)} <small class="muted">deleted by {nameOf(deletion.author)}</small>
          </span>
          {canWrite && <button onClick={() => void write("restore the blocks", "restore_blocks", { document, edit: deletion.edit })}>Restore</button>}
        </li>
      ))}
    </ul>
  );
}
