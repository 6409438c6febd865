// The schema and behaviour of the editor.
import { type Command, Extension, type Extensions, findParentNodeClosestToPos } from "@tiptap/core";
import { Image } from "@tiptap/extension-image";
import { TableKit, TableView } from "@tiptap/extension-table";
import { Selection } from "@tiptap/pm/state";
import { StarterKit } from "@tiptap/starter-kit";
import { isSafeLink } from "../links.ts";

/** An image's address is its hash, so no HTML may load it. images.ts shows its content. */
const ImageBox = Image.extend({
  parseHTML: () => [{ tag: 'div[role="img"][src^="sha256:"]' }],
  renderHTML({ node, HTMLAttributes }) {
    const label = `Image: ${String(node.attrs.alt || node.attrs.title || "no description")}`;
    return ["div", { ...HTMLAttributes, role: "img", class: "image-box", "aria-label": label }];
  },
  addInputRules: () => [],
});

/** A table that the keyboard can reach in order to scroll it. A click must still put the focus into the editor. */
class ScrollingTable extends TableView {
  constructor(...parameters: ConstructorParameters<typeof TableView>) {
    super(...parameters);
    this.dom.tabIndex = 0;
    this.dom.addEventListener("mousedown", () => {
      this.dom.removeAttribute("tabindex");
      setTimeout(() => (this.dom.tabIndex = 0));
    });
  }

  stopEvent(event: Event): boolean {
    return event instanceof KeyboardEvent && event.target === this.dom;
  }
}

/** Moves the innermost block around the selection that can pass a sibling. Cells stay, so their row moves. */
const moveBlock =
  (direction: -1 | 1): Command =>
  ({ tr }) => {
    const { $from, to } = tr.selection;
    for (let depth = $from.sharedDepth(to); depth > 0; depth--) {
      const parent = $from.node(depth - 1);
      const index = $from.index(depth - 1);
      const block = $from.node(depth);
      const sibling = parent.maybeChild(index + direction);
      const opensItem = parent.type.name === "listItem" && Math.min(index, index + direction) === 0;
      if (!sibling || opensItem || parent.type.name === "tableRow") continue;
      const shift = direction * sibling.nodeSize;
      tr.delete($from.before(depth), $from.after(depth)).insert($from.before(depth) + shift, block);
      tr.setSelection(Selection.near(tr.doc.resolve($from.pos + shift))).scrollIntoView();
      return true;
    }
    return false;
  };

const MoveBlock = Extension.create({
  name: "moveBlock",
  addKeyboardShortcuts: () => ({
    "Alt-Shift-ArrowUp": ({ editor }) => editor.commands.command(moveBlock(-1)),
    "Alt-Shift-ArrowDown": ({ editor }) => editor.commands.command(moveBlock(1)),
  }),
});

/** Delete at the end of a list that ends a cell does nothing, as elsewhere in a cell. TipTap's lists would join cells and rows. */
const CellBorder = Extension.create({
  name: "cellBorder",
  priority: 200,
  addKeyboardShortcuts() {
    const endsCell = () => {
      const { $head, empty } = this.editor.state.selection;
      const cell = findParentNodeClosestToPos($head, (node) => node.type.spec.isolating === true);
      return empty && cell !== undefined && $head.end(cell.depth) - $head.pos === $head.depth - cell.depth;
    };
    return { Delete: endsCell, "Mod-Delete": endsCell };
  },
});

export function extensions(): Extensions {
  return [
    // A trailing paragraph would be written by every reader. Without autolink a link does not grow, as on the node.
    // The node undoes edits: ProseMirror's history would also remove what others have typed into them.
    StarterKit.configure({
      trailingNode: false,
      undoRedo: false,
      link: { autolink: false, openOnClick: false, isAllowedUri: isSafeLink },
    }),
    TableKit.configure({ table: { View: ScrollingTable } }),
    ImageBox,
    MoveBlock,
    CellBorder,
  ];
}
