// Keeps the notes on the open space, from which other tabs and later visits show its news and name the targets of links.
import { useEffect } from "preact/hooks";
import { fromHex } from "../../src/bytes.ts";
import type { Client } from "../../src/client.ts";
import { type NotedElement, type Notes, readNotes, updateNotes } from "../../src/notes.ts";
import { hasUnsent } from "../../src/settler.ts";
import { hex } from "../bytes.ts";
import { sentenceOf } from "../hub/items.tsx";
import type { Notification } from "../hub/views.ts";
import { usePolling } from "../polling.ts";
import { useSpace } from "../state.ts";
import { readNoted } from "./titles.ts";

const pollMs = 5_000;

/** While nothing else changes, the time in the notes is written this often. */
const idleMs = 60_000;

const maxItems = 3;

/** What the sidebar has last shown. It is empty until that is known, so the earlier notes stay. */
let shown: Pick<Notes, "unread" | "items"> = {};

/** The number of operations at which the noted elements were last read. */
let elementsReadAt: number | undefined;

/** A noted title must follow its element, or it would outlast a deletion or an erasure. */
async function rereadElements(client: Client): Promise<NotedElement[]> {
  const { profile } = client.account;
  const { elements = [] } = await readNotes(profile, await profile.space(client.spaceID));
  return Promise.all(elements.map(({ element }) => readNoted(client, fromHex(element))));
}

export async function noteOpenSpace(client: Client, isLeaving = false): Promise<void> {
  const storage = await client.read("view_storage");
  const operations = Number(storage.operations);
  const reread = operations === elementsReadAt ? [] : await rereadElements(client);
  await updateNotes(client.account.profile, client.spaceID, (notes) => {
    const isCurrent = !isLeaving && notes.operations === operations && Math.abs(Date.now() - (notes.at ?? 0)) < idleMs;
    const updated = (old: NotedElement) => reread.find(({ element }) => element === old.element) ?? old;
    return { ...shown, operations, unsent: hasUnsent(storage), elements: notes.elements?.map(updated), at: isCurrent ? notes.at : Date.now() };
  });
  elementsReadAt = operations;
}

/** `notifications` are the unread ones, or nothing until they are known. */
export function useNoting(unread: number, notifications: Notification[] | undefined): void {
  const space = useSpace();
  useEffect(() => {
    if (!notifications) return;
    const items = notifications.slice(0, maxItems).map((item) => ({ text: sentenceOf(space, item), element: hex(item.subject.element) }));
    shown = { unread, items };
  }, [unread, notifications, space]);
  usePolling(pollMs, () => () => noteOpenSpace(space.client), [space.client]);
}
