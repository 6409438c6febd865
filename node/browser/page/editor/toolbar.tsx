import type { ChainedCommands, Editor } from "@tiptap/core";
import type { ComponentChild } from "preact";
import { useEffect, useReducer } from "preact/hooks";
import { clip } from "../bytes.ts";
import { Icon } from "../icons.tsx";
import { isSafeLink } from "../links.ts";
import { report } from "../state.ts";
import type { Direction } from "./history.ts";
import { chooseImages } from "./images.ts";
import { beginDraft, useWorkspace, type Workspace } from "./workspace.ts";

interface Tool {
  label: string;
  face: ComponentChild;
  run?: (chain: ChainedCommands, editor: Editor, workspace: Workspace) => ChainedCommands;
  /** Takes the place of `run` in a tool that moves the focus out of the text. */
  open?: (workspace: Workspace) => unknown;
  /** Set if the node offers it only in the main line. */
  mainOnly?: boolean;
  /** The arguments of `isActive`, for a tool that toggles. */
  active?: [name: string, attrs?: object];
}

function editLink(chain: ChainedCommands, editor: Editor): ChainedCommands {
  const href = prompt("Address of the link (empty to remove it). Addresses cannot be erased, so leave out secrets.", String(editor.getAttributes("link").href ?? "https://"))?.trim();
  if (href === undefined) return chain;
  if (href === "") return chain.unsetLink();
  if (isSafeLink(href)) return chain.extendMarkRange("link").setLink({ href });
  report("add the link", "its address must start with https://, http:// or mailto:");
  return chain;
}

function describeImage(chain: ChainedCommands, editor: Editor): ChainedCommands {
  const alt = prompt("Description of the image, for those who cannot see it. It cannot be erased later.", String(editor.getAttributes("image").alt ?? ""));
  return alt === null ? chain : chain.updateAttributes("image", { alt: clip(alt.trim(), 2000) });
}

/** Letters as an icon. They are no text of the button, whose name is its label. */
const glyph = (letters: string, style?: string) => <span class={`glyph ${style ?? ""}`} data-letters={letters} />;

const heading = (level: 1 | 2 | 3): Tool => ({
  label: `Heading ${level}`,
  face: glyph(`H${level}`),
  run: (c) => c.toggleHeading({ level }),
  active: ["heading", { level }],
});

function travel(direction: Direction): Tool["run"] {
  return (chain, _editor, { session }) => {
    session.sync.travel(direction);
    return chain;
  };
}

const groups: Tool[][] = [
  [heading(1), heading(2), heading(3)],
  [
    { label: "Bold", face: glyph("B", "bold"), run: (c) => c.toggleBold(), active: ["bold"] },
    { label: "Italic", face: glyph("I", "italic"), run: (c) => c.toggleItalic(), active: ["italic"] },
    { label: "Underline", face: glyph("U", "underline"), run: (c) => c.toggleUnderline(), active: ["underline"] },
    { label: "Strikethrough", face: glyph("S", "strike"), run: (c) => c.toggleStrike(), active: ["strike"] },
    { label: "Code", face: <Icon name="code" />, run: (c) => c.toggleCode(), active: ["code"] },
    { label: "Link", face: <Icon name="link" />, run: editLink, active: ["link"] },
  ],
  [
    { label: "Comment", face: <Icon name="chat" />, open: (workspace) => beginDraft(workspace, "Comments"), mainOnly: true },
    { label: "Suggest a change", face: <Icon name="edit" />, open: (workspace) => beginDraft(workspace, "Suggestions"), mainOnly: true },
    { label: "Insert image", face: <Icon name="image" />, open: ({ session, document }) => chooseImages(session.editor, session.client, document) },
  ],
  [
    { label: "Bulleted list", face: <Icon name="bullets" />, run: (c) => c.toggleBulletList(), active: ["bulletList"] },
    { label: "Numbered list", face: <Icon name="numbers" />, run: (c) => c.toggleOrderedList(), active: ["orderedList"] },
    { label: "Quote", face: <Icon name="quote" />, run: (c) => c.toggleBlockquote(), active: ["blockquote"] },
    { label: "Code block", face: <Icon name="codeBlock" />, run: (c) => c.toggleCodeBlock(), active: ["codeBlock"] },
    { label: "Insert table", face: <Icon name="table" />, run: (c) => c.insertTable({ rows: 3, cols: 3 }) },
  ],
  [
    { label: "Undo", face: <Icon name="undo" />, run: travel("undo"), mainOnly: true },
    { label: "Redo", face: <Icon name="redo" />, run: travel("redo"), mainOnly: true },
  ],
];

const tableTools: Tool[] = [
  { label: "Add row", face: glyph("+ Row"), run: (c) => c.addRowAfter() },
  { label: "Add column", face: glyph("+ Column"), run: (c) => c.addColumnAfter() },
  { label: "Delete row", face: glyph("− Row"), run: (c) => c.deleteRow() },
  { label: "Delete column", face: glyph("− Column"), run: (c) => c.deleteColumn() },
  { label: "Delete table", face: <Icon name="trash" />, run: (c) => c.deleteTable() },
];

const imageTools: Tool[] = [{ label: "Describe image", face: "Describe", run: describeImage }];

/** Shows and hides the toolbar on a phone. The text keeps the focus. */
export function ToolbarSwitch({ on, set }: { on: boolean; set: (on: boolean) => void }) {
  return (
    <button class="icon-button" aria-label="Format" aria-pressed={on} onMouseDown={(event) => event.preventDefault()} onClick={() => set(!on)}>
      {glyph("Aa")}
    </button>
  );
}

export function Toolbar({ enabled }: { enabled: boolean }) {
  const workspace = useWorkspace();
  const { editor } = workspace.session;
  const [, redraw] = useReducer<number, unknown>((n) => n + 1, 0);
  useEffect(() => {
    editor.on("transaction", redraw);
    return () => void editor.off("transaction", redraw);
  }, [editor]);
  const button = ({ label, face, run, open, active, mainOnly }: Tool) => (
    <button
      key={label}
      class="icon-button"
      aria-label={label}
      title={label}
      aria-pressed={active && editor.isActive(...active)}
      disabled={!enabled || (mainOnly && workspace.line !== undefined)}
      onMouseDown={(event) => event.preventDefault()} // the text keeps the focus
      onClick={() => (run ? run(editor.chain().focus(), editor, workspace).run() : open?.(workspace))}
    >
      {face}
    </button>
  );
  return (
    <div class="toolbar" role="group" aria-label="Formatting">
      {[...groups, ...(editor.isActive("table") ? [tableTools] : []), ...(editor.isActive("image") ? [imageTools] : [])].map((tools, i) => (
        <span key={i}>{tools.map(button)}</span>
      ))}
    </div>
  );
}
