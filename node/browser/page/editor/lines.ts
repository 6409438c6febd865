// Lets an editor work on a branch, or show a version.
import type { Fields } from "../../src/client.ts";
import { viewFields } from "./stored.ts";
import type { EditorClient } from "./sync.ts";

export interface Line {
  kind: "branch" | "version";
  id: Uint8Array;
}

/**
 * Returns a client whose `view_document` and edits are those of a line. It reads the line whenever the main line's view has
 * changed, which also counts a branch's edits. A subscription could not be ended, and the node would read the whole line
 * again for each later keystroke in the document.
 */
export function lineClient(client: EditorClient, document: Uint8Array, line: Line): EditorClient {
  const fields = viewFields(document);
  let last: { main: Fields; view: Promise<Fields> } | undefined;
  const readLine = async () => {
    const main = await client.read("view_document", fields);
    if (last?.main !== main) last = { main, view: client.read("view_document", { ...fields, as_of: line.id }) };
    return last.view;
  };
  return {
    read: (request, given) => (request === "view_document" ? readLine() : client.read(request, given)),
    write(request, given) {
      if (request === "undo_edit" || request === "redo_edit") return Promise.reject(new Error("only edits of the main text can be taken back"));
      return client.write(request, request === "apply_block_op" ? { ...given, branch: line.id } : given);
    },
    subscribe(_view, _fields, show, denied) {
      let state: "idle" | "reading" | "outdated" | "ended" = "idle";
      const settle = (view?: Fields) => {
        if (state === "ended") return;
        const again = state === "outdated";
        state = view && line.kind === "version" ? "ended" : "idle"; // a version does not change
        if (view) show(view);
        if (again) follow();
      };
      const follow = () => {
        if (state === "reading") state = "outdated";
        if (state !== "idle") return;
        state = "reading";
        readLine().then(settle, () => settle()); // after a restart, the main line's view is shown again
      };
      const unsubscribe = client.subscribe("view_document", fields, follow, denied);
      return () => {
        state = "ended";
        unsubscribe();
      };
    },
  };
}
