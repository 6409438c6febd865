// Finds what has all of some words, in every application. It reads only what the node shows the user.
import type { Client } from "../../src/client.ts";
import type { MessageView } from "../chat/views.ts";
import type { Comment } from "../editor/views.ts";
import { nounOf, routeOf, titleIn, titleOf } from "../elements.tsx";
import { fold } from "../fold.ts";
import { readChannels } from "../messenger/channels.tsx";
import { maxListed } from "../messenger/views.ts";
import { readView } from "../read.ts";
import { routeTo, type Space } from "../state.ts";
import type { Summary } from "../views.ts";

export interface Hit {
  href: string;
  title: string;
  /** What it is, or where. */
  note: string;
  text?: string;
}

/** A hit that is read only when it is to be shown. It may be gone by then. */
export type Found = () => Promise<Hit | undefined>;

type Source = (space: Space, words: string[]) => Promise<Found[]>;

const known = (hit: Hit): Found => () => Promise.resolve(hit);

function hasAll(text: string, words: string[]): boolean {
  const folded = fold(text);
  return words.every((word) => folded.includes(fold(word)));
}

/** Returns the elements that a path of a query reaches, and whose register has all words. The newest come first. */
async function query(client: Client, path: string, register: string, words: string[]): Promise<Uint8Array[]> {
  const { elements } = await client.read("query", { query: `${path}[${words.map((word) => `${register}~${JSON.stringify(word)}`).join(", ")}]` });
  return (elements as Uint8Array[]).toReversed();
}

const summarized = (client: Client, element: Uint8Array): Found => async () => {
  const summary = (await client.read("view_links", { element })) as unknown as Summary;
  const href = routeOf(summary);
  return href === undefined ? undefined : { href, title: titleOf(summary), note: nounOf(summary.type) };
};

const titled = (...paths: [path: string, register: string][]): Source => async ({ client }, words) => {
  const found = await Promise.all(paths.map(([path, register]) => query(client, path, register, words)));
  return found.flat().map((element) => summarized(client, element));
};

const messages: Source = async (space, words) => {
  const { client, nameOf } = space;
  const found = await query(client, "Channel <-in_channel Message", "text", words);
  return found.map((message) => async () => {
    const view = (await client.read("view_message", { message })) as unknown as MessageView;
    if (!view.found) return undefined;
    const [{ author, channel, text }] = view.messages;
    const place = (await client.read("view_links", { element: channel })) as unknown as Summary;
    return { href: routeTo("open", message), title: nameOf(author), note: `in ${titleIn(space, place)}`, text };
  });
};

/** A query would also find the text of suggestions and branches, and miss what an undo has brought back. So the views are read. */
const documents: Source = async ({ client, nameOf }, words) => {
  const hits: Hit[] = [];
  for (const { document, title } of (await readView(client, "view_documents", { limit: maxListed }))?.documents.toReversed() ?? []) {
    const view = (await client.read("view_document", { document, limit: maxListed })) as { blocks?: { text: string }[]; comments?: unknown };
    const texts = (view.blocks ?? []).map(({ text }) => text);
    const href = routeTo("documents", document);
    if (hasAll([title, ...texts].join("\n"), words)) {
      const text = texts.find((text) => hasAll(text, words)) ?? texts.find((text) => words.some((word) => hasAll(text, [word])));
      hits.push({ href, title: title || "Untitled", note: "document", text });
    }
    for (const { author, text } of (view.comments ?? []) as Comment[]) {
      if (hasAll(text, words)) hits.push({ href, title: nameOf(author), note: `comment on ${title}`, text });
    }
  }
  return hits.map(known);
};

const readRooms = async (client: Client) => (await readView(client, "view_rooms", { limit: maxListed }))?.rooms ?? [];

const roomFiles: Source = async ({ client }, words) => {
  const hits: Hit[] = [];
  for (const { room, title } of await readRooms(client)) {
    const view = await readView(client, "view_room", { room, last: maxListed });
    const files = view?.found ? view.files.filter(({ name }) => hasAll(name, words)) : [];
    hits.push(...files.map(({ name }) => ({ href: routeTo("messenger", room), title: name, note: `file in ${title}` })));
  }
  return hits.map(known);
};

const places: Source = async ({ client }, words) => {
  const rooms = await readRooms(client);
  const channels = (await readChannels(client)).filter(({ room }) => !room);
  const hits = [
    ...channels.map(({ channel, name }) => ({ href: routeTo("chat", channel), title: `#${name}`, note: "channel" })),
    ...rooms.map(({ room, title }) => ({ href: routeTo("messenger", room), title, note: "room" })),
  ];
  return hits.filter(({ title }) => hasAll(title, words)).map(known);
};

const members: Source = ({ members, nameOf }, words) => {
  const hits = members.map(({ user, role, about }) => ({ href: routeTo("members"), title: nameOf(user), note: role, text: about }));
  return Promise.resolve(hits.filter(({ title, text }) => hasAll(`${title}\n${text}`, words)).map(known));
};

const byTitle = (...types: string[]) => titled(...types.map((type): [string, string] => [type, "title"]));

const groups: Record<string, Source[]> = {
  Documents: [documents],
  Messages: [messages],
  "Tasks and goals": [byTitle("Task", "Goal", "Milestone", "Event"), titled(["Resource", "name"])],
  Files: [titled(["Channel <-in_channel Message <-attached_to Attachment", "name"]), roomFiles],
  "Channels, rooms and threads": [places, byTitle("Channel <-in_channel Thread")],
  Courses: [byTitle("Course", "Module", "Lesson", "Assignment")],
  Members: [members],
};

/** Returns what was found, by the names of groups. */
export function findAll(space: Space, words: string[]): Promise<{ name: string; found: Found[] }[]> {
  const find = async ([name, sources]: [string, Source[]]) => ({ name, found: (await Promise.all(sources.map((source) => source(space, words)))).flat() });
  return Promise.all(Object.entries(groups).map(find));
}
