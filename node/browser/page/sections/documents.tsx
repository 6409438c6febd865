import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { clip, firstElement, hex } from "../bytes.ts";
import { DeletedBlocks } from "../editor/deleted.tsx";
import { leaveSession, openSession } from "../editor/sessions.ts";
import { Toolbar } from "../editor/toolbar.tsx";
import { Icon } from "../icons.tsx";
import { explain, routeTo, useSpace, useStatus, useView, useWrite } from "../state.ts";
import type { DocumentCard } from "../views.ts";
import { count, Creator, Empty, IconButton, maxTitle, Split } from "../widgets.tsx";

export function Documents({ element }: { element: string }) {
  const { canWrite } = useSpace();
  const write = useWrite();
  const view = useView("view_documents", { limit: 1000 });
  const documents = view?.documents.toReversed() ?? [];
  const open = element ? documents.find((card) => hex(card.document) === element) : documents.at(0);
  useEffect(() => {
    // Another user's new document must not replace the one that opened by itself.
    if (open && !element) location.replace(routeTo("documents", open.document));
  }, [open, element]);

  const create = async (title: string) => {
    const accepted = await write("create the document", "create_document", { title });
    if (accepted) location.hash = routeTo("documents", firstElement(accepted.body.op as Uint8Array));
    return accepted !== undefined;
  };
  const links = documents.map((card) => (
    <a key={hex(card.document)} href={routeTo("documents", card.document)} aria-current={card === open ? "page" : undefined}>
      <Icon name="documents" />
      <span class="label">{card.title || "Untitled"}</span>
    </a>
  ));
  return (
    <Split title="Documents" list="Documents" links={links} creator={<Creator label="New document" create={create} />}>
      {open && <OpenDocument key={hex(open.document)} card={open} />}
      {view && !open && (
        <Empty icon="documents" title={documents.length > 0 ? "Choose a document" : "No documents yet"}>
          {element && "That one was deleted, or has not arrived yet. "}
          {canWrite ? "Name a new document or import a file, and write in it together." : "Documents appear here when a member creates them."}
        </Empty>
      )}
    </Split>
  );
}

const saveWords = { loading: "Loading…", saving: "Saving…", sent: "Saved in this browser", durable: "Saved", blocked: "Not saved" };

function OpenDocument({ card }: { card: DocumentCard }) {
  const { client, canWrite, isAdmin, isMe, nameOf } = useSpace();
  const write = useWrite();
  const place = useRef<HTMLDivElement>(null);
  const [{ editor, sync, element, save: shared }] = useState(() => openSession(client, card.document));
  const [showsDeleted, setShowsDeleted] = useState(false);
  const save = shared.use();
  const durable = useStatus(client)?.pending === 0;
  const phase = save.phase === "sent" && durable ? "durable" : save.phase;

  useLayoutEffect(() => {
    place.current?.append(element);
    return () => void leaveSession(card.document, card.title);
  }, []);

  const editable = canWrite && phase !== "loading";
  useLayoutEffect(() => {
    editor.view.dom.setAttribute("aria-readonly", String(!editable));
    editor.setEditable(editable, false);
  }, [editable]);

  const remove = async () => {
    if (!confirm(`Delete “${card.title}” for everyone?`)) return;
    if (await write("delete the document", "delete_document", { document: card.document })) location.hash = routeTo("documents");
  };
  return (
    <>
      <div class="pane-header">
        <Title card={card} />
        <span class={`save ${phase}`} role="status" aria-label="Save state" aria-live="off" data-state={phase}>
          {canWrite ? saveWords[phase] : "Read only"}
        </span>
        <button class="icon-button" aria-label="Deleted blocks" title="Deleted blocks" aria-expanded={showsDeleted} onClick={() => setShowsDeleted(!showsDeleted)}>
          <Icon name="history" />
        </button>
        {canWrite && (isAdmin || isMe(card.author)) && <IconButton icon="trash" label="Delete document" onClick={() => void remove()} />}
      </div>
      {canWrite && <Toolbar editor={editor} sync={sync} enabled={editable} />}
      {phase === "blocked" && (
        <div class="notice">
          <span role="alert">Your latest changes are not saved: {explain(save.problem)}.</span>
          <button onClick={() => sync.retry()}>Try again</button>
          <button onClick={() => sync.discard()}>Discard them</button>
        </div>
      )}
      {showsDeleted && <DeletedBlocks document={card.document} />}
      <div class="paper" ref={place} hidden={phase === "loading"} />
      <p class="pane-footer">{`${count(card.words, "word")} · created by ${nameOf(card.author)}`}</p>
    </>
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
