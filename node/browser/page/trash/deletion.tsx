// Deletes things. What the user can restore goes at once, and a notice offers to undo that. Anything else needs a yes first.
import { useEffect } from "preact/hooks";
import { hex } from "../bytes.ts";
import { same } from "../read.ts";
import { report, Shared, type Space, useRoute, useSpace, useWrite } from "../state.ts";
import { IconButton } from "../widgets.tsx";
import { EraseButton } from "./erasing.tsx";
import { mayErase, readTerms, type Terms, type TrashView, whoCanRead } from "./terms.ts";

interface Deletion {
  noun: string;
  element: Uint8Array;
  /** By default delete_NOUN, with the field NOUN. */
  request?: [name: string, field: string];
  /** What else goes or stays, as a sentence. */
  consequence?: string;
  /** Is asked first, for something that the user cannot restore. */
  question?: string;
}

interface Notice {
  text: string;
  deleted?: Deletion & { terms: Terms; address: string; canUndo: boolean; canErase: boolean };
}

const shown = new Shared<Notice | undefined>(undefined);

const show = (notice?: Notice) => shown.update(() => notice);

const sentences = (...all: (string | undefined)[]) => all.filter(Boolean).join(" ");

/** The trash lists the last deleted first, but others may be deleting too. */
const lastDeleted = 10;

async function noticeOf({ client, isMe }: Space, deletion: Deletion, address: string): Promise<Notice> {
  const [terms, trash] = await Promise.all([readTerms(client), client.read("view_trash", { limit: lastDeleted })]);
  const item = (trash as unknown as TrashView).items.find(({ element }) => same(element, deletion.element));
  const canErase = terms.retention !== undefined && (!item || mayErase(item, isMe));
  return {
    text: sentences(`The ${deletion.noun} is deleted.`, deletion.consequence, whoCanRead(terms, item, item !== undefined && isMe(item.author))),
    deleted: { ...deletion, terms, address, canErase, canUndo: item?.moderated === false },
  };
}

/** Returns a function that deletes something, and resolves to whether it did. */
export function useDeletion(): (deletion: Deletion) => Promise<boolean> {
  const space = useSpace();
  const write = useWrite();
  return async (deletion) => {
    const { noun, element, consequence, request: [request, field] = [`delete_${noun}`, noun] } = deletion;
    const hasTrash = space.hasSuccession; // one charter version brought both
    const question = deletion.question ?? (hasTrash ? undefined : `Delete this ${noun} for everyone?`);
    const finality = hasTrash ? "You cannot undo that." : "You cannot undo that, and this space does not erase its text from the devices and servers.";
    if (question && !confirm(sentences(question, consequence, finality))) return false;
    const address = location.hash;
    show(); // its Undo must not be taken for this one's
    if (!(await write(`delete the ${noun}`, request, { [field]: element }))) return false;
    if (hasTrash) noticeOf(space, deletion, address).then(show, (error) => report("look into the trash", error));
    return true;
  };
}

/** Says that an erasure waits for the servers, and then that it is done. */
export function followErasure(erased: Promise<void>): void {
  const waiting = { text: "Your text will be erased as soon as the servers confirm it." };
  const replace = (next?: Notice) => shown.update((now) => (now === waiting ? next : now));
  show(waiting);
  erased.then(
    () => replace({ text: "Your text is erased. Devices that are offline drop it when they reconnect." }),
    (error) => {
      replace();
      report("erase your text", error);
    },
  );
}

/** It covers nothing, so it can stay until the user leaves the section. */
export function DeletionNotice() {
  const write = useWrite();
  const [section] = useRoute();
  const notice = shown.use();
  useEffect(() => show(), [section]);
  if (!notice) return null;
  const { text, deleted } = notice;
  const undo = async () => {
    if (!deleted || !(await write(`restore the ${deleted.noun}`, "restore_element", { element: deleted.element }))) return;
    show();
    location.hash = deleted.address;
  };
  return (
    <div class="deletion-notice">
      <p role="status" aria-label="Deletion">{text}</p>
      <div class="trash-actions">
        {deleted?.canUndo && (
          <button aria-label="Undo the deletion" onClick={() => void undo()}>
            Undo
          </button>
        )}
        {deleted?.canErase && (
          <EraseButton key={hex(deleted.element)} element={deleted.element} noun={deleted.noun} terms={deleted.terms} onAccepted={followErasure} />
        )}
        <IconButton icon="close" label="Close the notice" onClick={() => show()} />
      </div>
    </div>
  );
}
