// The editors of this tab. One outlasts its section while it has edits that the node lacks, and its history until a reload.
import { hex } from "../bytes.ts";
import { warnOfLeaving } from "../drafts.ts";
import { explain, report, Shared } from "../state.ts";
import { addressPlugin, type TitleSlot } from "./addresses.tsx";
import { highlightPlugin } from "./highlights.ts";
import { History } from "./history.ts";
import { imagePlugin } from "./images.ts";
import { type Line, lineClient } from "./lines.ts";
import { pastePlugin } from "./paste.ts";
import { type BoundEditor, createEditor } from "./surface.ts";
import type { EditorClient, SaveState } from "./sync.ts";

export interface Session extends BoundEditor {
  key: string;
  /** Its requests and views are those of the session's line. */
  client: EditorClient;
  element: HTMLElement;
  save: Shared<SaveState>;
  titles: Shared<TitleSlot[]>;
}

const sessions = new Map<string, Session>();
const histories = new Map<string, History>();

/** The node's reasons name the fields of a request, which the user does not know. */
function refused(action: string, why: unknown): void {
  report(action, explain(why).replace(/^href /, "its address ").replace(/^content(:| (?=would))\s*/, (_, colon) => (colon === ":" ? "" : "it ")));
}

/** Without a line, the session edits the main one. */
export function openSession(tab: EditorClient, id: Uint8Array, line?: Line): Session {
  const key = hex(line?.id ?? id);
  const existing = sessions.get(key);
  if (existing) return existing;
  const history = histories.get(key) ?? new History();
  histories.set(key, history);
  const element = document.createElement("div");
  const save = new Shared<SaveState>({ phase: "loading" });
  const show = (state: SaveState) => {
    warnOfLeaving(key, state.phase === "saving" || state.phase === "blocked");
    save.update(() => state);
  };
  const client = line ? lineClient(tab, id, line) : tab;
  const session = { ...createEditor(element, client, id, { show, refused }, history), key, client, element, save, titles: new Shared<TitleSlot[]>([]) };
  session.editor.registerPlugin(highlightPlugin());
  session.editor.registerPlugin(addressPlugin(session.titles), (plugin, others) => [plugin, ...others]); // before those that take Backspace
  session.editor.registerPlugin(pastePlugin());
  session.editor.registerPlugin(imagePlugin(session.editor, tab, id));
  sessions.set(key, session);
  return session;
}

/** Takes a session's editor off the page, and ends it once its edits are saved, unless it is shown again by then. */
export async function leaveSession(session: Session, title: string): Promise<void> {
  const { key } = session;
  session.element.remove();
  const problem = await session.sync.idle();
  if (session.element.parentNode || sessions.get(key) !== session) return;
  if (problem !== undefined) {
    report(`save your last changes to “${title}”, which wait in that document until you close this tab`, problem);
    return;
  }
  sessions.delete(key);
  warnOfLeaving(key, false);
  session.sync.close();
  session.editor.destroy();
}
