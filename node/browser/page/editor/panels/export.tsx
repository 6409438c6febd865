import { saveDocument } from "../../export/document.ts";
import { report } from "../../state.ts";
import { useWorkspace } from "../workspace.ts";

export function Export() {
  const { tab, document, session } = useWorkspace();
  const save = (format: "md" | "html") => {
    saveDocument(tab, document, session.editor.getJSON().content, format).catch((error) => report("export the document", error));
  };
  return (
    <>
      <p class="muted">The text that is shown, with its images and without comments. Settings exports the whole space.</p>
      <button onClick={() => save("md")}>Save as Markdown</button>
      <button onClick={() => save("html")}>Save as HTML</button>
      <button onClick={() => print()}>Print</button>
    </>
  );
}
