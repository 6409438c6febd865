import type { Editor } from "@tiptap/core";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { clip, firstElement, hex } from "../bytes.ts";
import { createEditor } from "../editor/surface.ts";
import { DocumentSync, type SaveState } from "../editor/sync.ts";
import { Toolbar } from "../editor/toolbar.tsx";
import { Icon } from "../icons.tsx";
import { explain, report, routeTo, useSpace, useView, useWrite } from "../state.ts";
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
  const [open, setOpen] = useState<{ editor: Editor; sync: DocumentSync }>();
  const [save, setSave] = useState<SaveState>({ phase: "loading" });

  useLayoutEffect(() => {
    if (!place.current) return;
    const { editor, surface } = createEditor(place.current);
    const sync = new DocumentSync(client, card.document, surface, setSave);
    editor.on("update", () => sync.edited());
    setOpen({ editor, sync });
    return () => {
      void sync.close().then((problem) => {
        if (problem !== undefined) report(`save your last changes to “${card.title}”`, problem);
        editor.destroy();
      });
    };
  }, []);

  const editable = canWrite && save.phase !== "loading";
  useLayoutEffect(() => {
    open?.editor.view.dom.setAttribute("aria-readonly", String(!editable));
    open?.editor.setEditable(editable, false);
  }, [open, editable]);

  const unsaved = save.phase === "saving" || save.phase === "blocked";
  useEffect(() => {
    if (!unsaved) return;
    const warn = (event: Event) => event.preventDefault();
    addEventListener("beforeunload", warn);
    return () => removeEventListener("beforeunload", warn);
  }, [unsaved]);

  const remove = async () => {
    if (!confirm(`Delete “${card.title}” for everyone?`)) return;
    if (await write("delete the document", "delete_document", { document: card.document })) location.hash = routeTo("documents");
  };
  return (
    <>
      <div class="pane-header">
        <Title card={card} />
        <span class={`save ${save.phase}`} role="status" aria-label="Save state" aria-live="off" data-state={save.phase}>
          {canWrite ? saveWords[save.phase] : "Read only"}
        </span>
        {canWrite && (isAdmin || isMe(card.author)) && <IconButton icon="trash" label="Delete document" onClick={() => void remove()} />}
      </div>
      {open && canWrite && <Toolbar editor={open.editor} enabled={editable} />}
      {save.phase === "blocked" && (
        <div class="notice">
          <span role="alert">Your latest changes are not saved: {explain(save.problem)}.</span>
          <button onClick={() => open?.sync.retry()}>Try again</button>
          <button onClick={() => open?.sync.discard()}>Discard them</button>
        </div>
      )}
      <div class="paper" ref={place} hidden={save.phase === "loading"} />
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
