// Keeps the notes on the open space, from which other tabs and later visits show its news and name the targets of links.
import { useEffect } from "preact/hooks";
import { fromHex } from "../../src/bytes.ts";
import type { Client, Status } from "../../src/client.ts";
import { type NotedElement, type Notes, readNotes, updateNotes } from "../../src/notes.ts";
import { sleep } from "../../src/protocol.ts";
import { hasUnsent, hasUnsentFiles } from "../../src/settler.ts";
import { sizeOfOpen } from "../../src/sizes.ts";
import { hex } from "../bytes.ts";
import { sentenceOf } from "../hub/items.tsx";
import { countUnread, firstReadMs, hubFields, unreadOf } from "../hub/unread.ts";
import type { HubView, Notification } from "../hub/views.ts";
import { readChannels } from "../messenger/channels.tsx";
import { usePolling } from "../polling.ts";
import { type Space, useSpace } from "../state.ts";
import { readNoted } from "./titles.ts";

const pollMs = 4_000;

/** While nothing else changes, the time in the notes is written this often. */
const idleMs = 60_000;

const maxItems = 3;

/** What is unread among some operations. */
interface Reading {
  heads?: string[];
  unread: number;
  notifications: Notification[];
}

/** What the node showed when it had some number of operations. */
interface Snapshot {
  operations: number;
  reading?: Reading;
  elements: NotedElement[];
}

let snapshot: Snapshot | undefined;

/** The space as the page has last shown it, for the names in sentences. */
let shown: Space | undefined;

/** One noting at a time, so that an earlier state never replaces a later one. */
let noting: Promise<unknown> = Promise.resolve();

/**
 * Returns nothing if the node cannot show the whole space. The heads are read first: an operation is then either in the views, or
 * after the heads, where the server reports it as news. So no mention is lost, however soon the user leaves.
 */
async function takeReading(client: Client): Promise<Reading | undefined> {
  const heads = await client.heads();
  const hub = await client.read("view_hub", hubFields).catch(() => undefined); // node releases before 4 lack it
  if (!hub || hub.role === "none" || hub.partial) return undefined;
  const notifications = unreadOf((hub as unknown as HubView).notifications);
  return { heads, notifications, unread: countUnread(await readChannels(client), notifications) };
}

/** A noted title must follow its element, or it would outlast a deletion or an erasure. */
async function rereadElements(client: Client): Promise<NotedElement[]> {
  const { profile } = client.account;
  const { elements = [] } = await readNotes(profile, await profile.space(client.spaceID));
  return Promise.all(elements.map(({ element }) => readNoted(client, fromHex(element))));
}

function notesOf({ heads, unread, notifications }: Reading, space: Space): Notes {
  const items = notifications.slice(0, maxItems).map((item) => ({ text: sentenceOf(space, item), element: hex(item.subject.element) }));
  return { heads, unread, items };
}

async function note(client: Client, isLeaving: boolean): Promise<void> {
  const storage = await client.read("view_storage");
  const operations = Number(storage.operations);
  const isFresh = snapshot?.operations !== operations;
  if (isFresh) snapshot = { operations, reading: await takeReading(client), elements: await rereadElements(client) };
  const reread = isFresh ? snapshot?.elements : undefined;
  const read = snapshot?.reading && shown && notesOf(snapshot.reading, shown); // without it, the earlier notes stay
  await updateNotes(client.account.profile, client.spaceID, (notes) => {
    const isCurrent = !isLeaving && notes.operations === operations && Math.abs(Date.now() - (notes.at ?? 0)) < idleMs;
    const updated = (old: NotedElement) => reread?.find(({ element }) => element === old.element) ?? old;
    return {
      ...read,
      operations,
      bytes: sizeOfOpen(storage),
      unsent: hasUnsent(storage),
      headsCoverUnsent: read !== undefined && !hasUnsentFiles(storage),
      elements: notes.elements?.map(updated),
      at: isCurrent ? notes.at : Date.now(),
    };
  }).catch((error) => {
    snapshot = undefined; // so that the titles are read again
    throw error;
  });
}

export function noteOpenSpace(client: Client, isLeaving = false): Promise<void> {
  const noted = noting.then(() => note(client, isLeaving));
  noting = noted.catch(() => {});
  return noted;
}

export function useNoting({ quorum, pending }: Status): void {
  const space = useSpace();
  useEffect(() => void (shown = space), [space]);
  const cannotSend = !quorum && pending > 0; // which is noted without the usual pause, since the tab may be closed next
  const poll = async () => {
    await sleep(firstReadMs);
    await noteOpenSpace(space.client);
  };
  usePolling(pollMs, () => poll, [space.client, cannotSend]);
}
