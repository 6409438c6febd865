import { hex } from "../../bytes.ts";
import { useSpace, useWrite } from "../../state.ts";
import { Creator } from "../../widgets.tsx";
import { usePart, useWorkspace } from "../workspace.ts";

export function Versions() {
  const { nameOf } = useSpace();
  const { document, session, open, compare } = useWorkspace();
  const write = useWrite();
  const versions = usePart("versions").toReversed();
  const save = async (title: string) => {
    await session.sync.idle(); // it must have all that the user has typed
    return (await write("save the version", "save_version", { document, title })) !== undefined;
  };
  return (
    <>
      <Creator label="New version" create={save} />
      {versions.length === 0 && <p class="muted">No saved versions. A version keeps the main text as it is now, to read or compare later.</p>}
      {versions.map(({ version, title, author }) => (
        <article key={hex(version)} class={session.key === hex(version) ? "entry active" : "entry"} aria-label={title}>
          <strong>{title}</strong>
          <small class="muted">saved by {nameOf(author)}</small>
          <div class="actions">
            <button onClick={() => open({ kind: "version", id: version })}>View</button>
            <button onClick={() => compare({ from: version })}>Compare</button>
          </div>
        </article>
      ))}
    </>
  );
}
