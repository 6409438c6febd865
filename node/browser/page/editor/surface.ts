// A TipTap editor as the surface of a DocumentSync.
import { Editor, Extension } from "@tiptap/core";
import { Plugin, type Transaction } from "@tiptap/pm/state";
import { isSafeLink } from "../links.ts";
import { extensions } from "./extensions.ts";
import type { Surface } from "./sync.ts";

const composingPollMs = 50;

export function createEditor(element: HTMLElement): { editor: Editor; surface: Surface } {
  // Plugins repair documents, such as ragged tables. If every reader did that, each repair would call for another.
  let applying: Transaction | undefined;
  const filter = new Plugin({ filterTransaction: (tr) => !applying || tr === applying || !tr.docChanged });
  const editor = new Editor({
    element,
    editable: false,
    injectCSS: false,
    extensions: [...extensions(), Extension.create({ name: "noRepairs", addProseMirrorPlugins: () => [filter] })],
    editorProps: {
      attributes: { role: "textbox", "aria-label": "Document text", "aria-multiline": "true", class: "prose" },
      handleClick(_view, _pos, event) {
        const href = (event.target as Element).closest("a")?.getAttribute("href");
        if (!href || !isSafeLink(href) || !(event.ctrlKey || event.metaKey)) return false;
        open(href, "_blank", "noopener,noreferrer");
        return true;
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
  return { editor, surface };
}
