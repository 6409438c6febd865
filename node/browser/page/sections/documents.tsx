import { firstElement, hex } from "../bytes.ts";
import { OpenDocument } from "../editor/document.tsx";
import { Icon } from "../icons.tsx";
import { Split } from "../layout.tsx";
import { useOpened } from "../opened.ts";
import { routeTo, useSpace, useView, useWrite } from "../state.ts";
import { Creator, Empty } from "../widgets.tsx";

export function Documents({ element }: { element: string }) {
  const { canWrite } = useSpace();
  const write = useWrite();
  const view = useView("view_documents", { limit: 1000 });
  const documents = view?.documents.toReversed() ?? [];
  const open = useOpened({ section: "documents", element, items: documents, idOf: ({ document }) => document, fallback: documents.at(0) });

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
    <Split title="Documents" list="Documents" chosen={element !== ""} links={links} creator={<Creator label="New document" create={create} />}>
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
