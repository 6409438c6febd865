// An open document: its header, its text or a comparison, and the panel beside them.
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import type { Status } from "../../src/client.ts";
import { clip, hex } from "../bytes.ts";
import { Icon } from "../icons.tsx";
import { BackToList, onPhone, PhoneMenu } from "../layout.tsx";
import { CopyLink } from "../spaces/links.tsx";
import { explain, routeTo, Shared, useSpace, useStatus, useWrite } from "../state.ts";
import { useDeletion } from "../trash/deletion.tsx";
import type { DocumentCard } from "../views.ts";
import { count, IconButton, maxTitle } from "../widgets.tsx";
import { AddressTitles } from "./addresses.tsx";
import { findPassage, type Passage, positionOf } from "./anchors.ts";
import { Carets, Present } from "./carets.tsx";
import { Comparison } from "./comparison.tsx";
import { DeletedBlocks } from "./deleted.tsx";
import "./editor.css";
import type { Line } from "./lines.ts";
import { CommentHighlights } from "./panels/comments.tsx";
import { Panel, PanelBar } from "./panels/panels.tsx";
import { leaveSession, openSession, type Session } from "./sessions.ts";
import { Toolbar, ToolbarSwitch } from "./toolbar.tsx";
import { leavesOf } from "./track.ts";
import { type Compared, openPanel, storedDraft, usePart, usePartOf, useWorkspace, type Workspace, WorkspaceContext } from "./workspace.ts";

const saveWords = {
  loading: "Loading…",
  saving: "Saving…",
  sent: "Saved in this browser",
  durable: "Confirming…",
  stalled: "Not confirmed",
  saved: "Saved",
  blocked: "Not saved",
};

const menuFace = (
  <>
    <Icon name="more" />
    <span class="visually-hidden">Document menu</span>
  </>
);

/** Returns how far the writes have got that the node has accepted. */
function progressOf(status: Status | undefined): keyof typeof saveWords {
  if (status?.pending !== 0) return "sent";
  return ({ final: "saved", pending: "durable", stalled: "stalled", conflict: "stalled" } as const)[status.finality];
}

function reveal({ editor }: Session, passage: Passage): void {
  const found = editor.isDestroyed ? undefined : findPassage(leavesOf(editor.state), passage);
  if (!found) return;
  const pos = positionOf(editor.state, found.from);
  editor.commands.focus(pos, { scrollIntoView: false });
  const { node } = editor.view.domAtPos(pos);
  (node instanceof Element ? node : node.parentElement)?.scrollIntoView({ block: "start" });
}

export function OpenDocument({ card }: { card: DocumentCard }) {
  const { client, canWrite, isAdmin, isMe, nameOf } = useSpace();
  const discard = useDeletion();
  const [line, setLine] = useState<Line>();
  const [compared, compare] = useState<Compared>();
  const [showsDeleted, setShowsDeleted] = useState(false);
  const phone = onPhone.use();
  const [formats, setFormats] = useState(false);
  const workspace = useMemo((): Workspace => {
    const session = openSession(client, card.document, line);
    return {
      tab: client,
      document: card.document,
      session,
      line,
      draft: new Shared(line ? undefined : storedDraft(client, card.document)),
      activeThread: new Shared<string | undefined>(undefined),
      compare,
      open(next) {
        compare(undefined);
        setLine(next);
      },
      reveal(passage) {
        compare(undefined);
        requestAnimationFrame(() => reveal(session, passage)); // once the text is shown
      },
    };
  }, [line && hex(line.id)]);
  useEffect(() => openPanel.update((open) => workspace.draft.get()?.panel ?? open), []);
  const { session } = workspace;
  const { editor, sync } = session;
  const save = session.save.use();
  const status = useStatus(client);
  const phase = save.phase === "sent" ? progressOf(status) : save.phase;

  const place = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    place.current?.append(session.element);
    return () => void leaveSession(session, card.title);
  }, [session]);

  const branches = usePartOf(client, card.document, "branches");
  const writable = canWrite && (!line || branches.some(({ branch, status }) => hex(branch) === session.key && status === "open"));
  const editable = writable && phase !== "loading";
  useLayoutEffect(() => {
    editor.view.dom.setAttribute("aria-readonly", String(!editable));
    editor.setEditable(editable, false);
    if (editable && line) editor.commands.focus();
  }, [editable, editor]);

  // Each keystroke renders this component. The same elements again are not rendered again.
  const still = useMemo(() => ({ present: <Present />, carets: <Carets />, highlights: <CommentHighlights />, panel: <Panel /> }), []);
  const titles = useMemo(() => <AddressTitles slots={session.titles} />, [session]);
  const comparison = useMemo(() => compared && <Comparison lines={compared} />, [compared]);
  const toolbar = useMemo(() => <Toolbar enabled={editable} />, [editable]);
  const deleted = useMemo(() => <DeletedBlocks document={card.document} />, []);
  const counts = { Comments: card.open_comments, Suggestions: card.open_suggestions, Branches: card.open_branches };
  const bar = useMemo(() => <PanelBar counts={counts} />, Object.values(counts));

  const remove = async () => {
    await sync.idle(); // Undo must bring back all that the user has typed
    if (await discard({ noun: "document", element: card.document })) location.hash = routeTo("documents");
  };
  return (
    <WorkspaceContext.Provider value={workspace}>
      <div class="pane-header document-header">
        <BackToList />
        <Title card={card} />
        {still.present}
        <span class={`save ${phase}`} role="status" aria-label="Save state" aria-live="off" data-state={phase}>
          {writable ? saveWords[phase] : "Read only"}
        </span>
        {phone && writable && !compared && <ToolbarSwitch on={formats} set={setFormats} />}
        <PhoneMenu class="icon-button" face={menuFace}>
          {phone && bar}
          <CopyLink element={card.document} />
          <button class="icon-button" aria-label="Deleted blocks" title="Deleted blocks" aria-expanded={showsDeleted} onClick={() => setShowsDeleted(!showsDeleted)}>
            <Icon name="history" />
          </button>
          {canWrite && (isAdmin || isMe(card.author)) && <IconButton icon="trash" label="Delete document" onClick={() => void remove()} />}
        </PhoneMenu>
      </div>
      {!phone && bar}
      {writable && !compared && (formats || !phone) && toolbar}
      {line && !compared && <LineBanner line={line} />}
      {phase === "blocked" && (
        <div class="notice">
          <span role="alert">Your latest changes are not saved: {explain(save.problem)}.</span>
          <button onClick={() => sync.retry()}>Try again</button>
          <button onClick={() => sync.discard()}>Discard them</button>
        </div>
      )}
      {showsDeleted && deleted}
      <div class="desk">
        <div>
          <div class="paper" hidden={phase === "loading" || compared !== undefined}>
            <div class="text" ref={place} />
            {still.carets}
          </div>
          {comparison}
          {still.panel}
        </div>
      </div>
      {still.highlights}
      {titles}
      <p class="pane-footer document-footer">{`${count(card.words, "word")} · created by ${nameOf(card.author)}`}</p>
    </WorkspaceContext.Provider>
  );
}

/** Says that the text is not the main one. */
function LineBanner({ line }: { line: Line }) {
  const { open, compare, session } = useWorkspace();
  const branch = usePart("branches").find(({ branch }) => hex(branch) === session.key);
  const version = usePart("versions").find(({ version }) => hex(version) === session.key);
  return (
    <div class="line-banner" role="group" aria-label={`Shown ${line.kind}`}>
      <Icon name={line.kind === "branch" ? "branch" : "history"} />
      <span class="label">
        {line.kind === "branch" ? "Branch" : "Version"} <strong>{(branch ?? version)?.title}</strong>
        {branch && branch.status !== "open" && ` (${branch.status})`}
      </span>
      <button onClick={() => compare(line.kind === "branch" ? { to: line.id } : { from: line.id })}>Compare</button>
      <button onClick={() => open()}>Main text</button>
    </div>
  );
}

function Title({ card }: { card: DocumentCard }) {
  const { canWrite } = useSpace();
  const write = useWrite();
  const [typed, setTyped] = useState<string>();
  useEffect(() => setTyped(undefined), [card.title]);
  const rename = async () => {
    const title = clip(typed?.trim() ?? "", maxTitle);
    const changed = title !== "" && title !== card.title;
    if (!changed || !(await write("rename the document", "rename_document", { document: card.document, title }))) setTyped(undefined);
  };
  return (
    <input
      class="title"
      aria-label="Document title"
      value={typed ?? card.title}
      readOnly={!canWrite}
      maxLength={maxTitle}
      onInput={(event) => setTyped(event.currentTarget.value)}
      onChange={() => void rename()}
    />
  );
}
