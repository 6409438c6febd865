// A TipTap editor that is bound to a document on the node.
import { Editor, Extension } from "@tiptap/core";
import { Plugin, type Transaction } from "@tiptap/pm/state";
import { isSafeLink } from "../links.ts";
import { openLink } from "../navigation.ts";
import { extensions } from "./extensions.ts";
import type { Direction, History } from "./history.ts";
import { DocumentSync, type EditorClient, type Listener, type Surface } from "./sync.ts";
import { trackingPlugin } from "./track.ts";

const composingPollMs = 50;

export interface BoundEditor {
  editor: Editor;
  sync: DocumentSync;
}

/** A click or a tap opens a link. One that ends a drag has selected text, and one with Alt or Shift is for editing too. */
function followLink(event: MouseEvent): boolean {
  const href = (event.target as Element).closest("a")?.getAttribute("href");
  const isForEditing = event.altKey || event.shiftKey || getSelection()?.isCollapsed === false;
  if (!href || !isSafeLink(href) || isForEditing) return false;
  event.preventDefault();
  openLink(href);
  return true;
}

export function createEditor(element: HTMLElement, client: EditorClient, id: Uint8Array, listener: Listener, history?: History): BoundEditor {
  // Plugins repair documents, such as ragged tables. If every reader did that, each repair would call for another.
  let applying: Transaction | undefined;
  const filter = new Plugin({ filterTransaction: (tr) => !applying || tr === applying || !tr.docChanged });
  const travel = (direction: Direction) => () => {
    sync.travel(direction);
    return true;
  };
  const binding = Extension.create({
    name: "binding",
    addProseMirrorPlugins: () => [trackingPlugin(), filter],
    addKeyboardShortcuts: () => ({ "Mod-z": travel("undo"), "Shift-Mod-z": travel("redo"), "Mod-y": travel("redo") }),
  });
  const editor = new Editor({
    element,
    editable: false,
    injectCSS: false,
    extensions: [...extensions(), binding],
    editorProps: {
      attributes: { role: "textbox", "aria-label": "Document text", "aria-multiline": "true", class: "prose" },
      handleDOMEvents: {
        click: (_view, event) => followLink(event),
        // The browser's own menu.
        beforeinput(_view, event) {
          if (event.inputType !== "historyUndo" && event.inputType !== "historyRedo") return false;
          event.preventDefault();
          return travel(event.inputType === "historyUndo" ? "undo" : "redo")();
        },
      },
    },
  });
  const surface: Surface = {
    state: () => editor.state,
    apply(tr) {
      applying = tr;
      try {
        editor.view.dispatch(tr);
      } finally {
        applying = undefined;
      }
    },
    async settled() {
      await Promise.resolve(); // not within the transaction that called for it
      while (editor.view.composing && element.isConnected) await new Promise((resume) => setTimeout(resume, composingPollMs));
      // The browser reports a move of the caret later. ProseMirror must know of it before a change redraws the selection.
      if (editor.view.hasFocus()) document.dispatchEvent(new Event("selectionchange"));
    },
  };
  const sync = new DocumentSync(client, id, surface, listener, history);
  editor.on("transaction", ({ transaction, appendedTransactions }) => sync.observe(transaction, appendedTransactions));
  return { editor, sync };
}
