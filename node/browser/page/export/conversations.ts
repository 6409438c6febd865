// The channels and rooms of an archive, each a folder with its messages and files.
import type { Client } from "../../src/client.ts";
import { hex } from "../bytes.ts";
import { fetchData } from "../chat/attachments.tsx";
import { type ChatMessage, type MessageView, type Thread, titleOfThread } from "../chat/views.ts";
import { readChannels } from "../messenger/channels.tsx";
import { withDevice } from "../messenger/devices.tsx";
import { maxListed, type RoomView } from "../messenger/views.ts";
import { readView } from "../read.ts";
import type { Space } from "../state.ts";
import { dateOf } from "../times.tsx";
import type { Archive } from "./archive.ts";
import { bold, type Content, fileLink, heading, list, paragraph } from "./content.ts";

/** The node's limit for the neighbours of a message. */
const pageLength = 500;

/** Pages back from a message, which stays in place while others arrive. */
async function readMessages(client: Client, channel: Uint8Array): Promise<ChatMessage[]> {
  const view = await readView(client, "view_channel", { channel, last: pageLength });
  let messages = view?.found ? view.messages : [];
  for (let more = view?.found === true && view.count > messages.length; more; ) {
    const page = (await client.read("view_message", { message: messages[0].message, before: pageLength })) as unknown as MessageView;
    if (!page.found) return readMessages(client, channel); // it has just been deleted
    messages = [...page.messages.slice(0, -1), ...messages];
    more = page.earlier > 0;
  }
  return messages;
}

class Conversation {
  private readonly threads = new Map<string, string>();

  constructor(
    private readonly space: Space,
    private readonly archive: Archive,
    private readonly folder: string,
  ) {}

  /** Adds a file, and returns a paragraph that leads to it. */
  async file(name: string, fetch: () => Promise<Uint8Array>): Promise<Content> {
    const path = this.archive.reserve(`${this.folder}/files`, name);
    const link = await this.archive.attempt(path, async () => {
      this.archive.addFile(path, await fetch());
      return fileLink(name, path.slice(this.folder.length + 1));
    });
    return paragraph(link ?? `${name} (not available)`);
  }

  async message({ author, time, thread, text, edited, reactions, attachments }: ChatMessage): Promise<Content[]> {
    const { client, nameOf } = this.space;
    const when = dateOf(time)?.toISOString().replace(/T(\d\d:\d\d).*/, " $1 UTC");
    const notes = [when, thread && `in the thread “${await this.titleOf(thread)}”`, edited && "edited", ...reactions.map(({ emoji, count }) => `${emoji} ${count}`)];
    const files = [];
    for (const attachment of attachments) files.push(await this.file(attachment.name, () => fetchData(client, attachment)));
    return [paragraph(bold(nameOf(author)), `${notes.filter(Boolean).map((note) => ` · ${note}`).join("")}\n${text}`), ...list(files)];
  }

  async roomFiles({ files }: RoomView): Promise<Content[]> {
    const { client } = this.space;
    const links = [];
    for (const { file, name } of files) {
      const fetch = async () => {
        const reply = await withDevice(client, () => client.read("fetch_file", { file }));
        if (reply.state !== "done") throw new Error(reply.why as string);
        return reply.data as Uint8Array;
      };
      links.push(await this.file(name, fetch));
    }
    if (files.length >= maxListed) this.archive.missing.push(`${this.folder}: any files before its newest ${maxListed}`);
    return links.length > 0 ? [heading(2, "Files"), ...list(links)] : [];
  }

  private async titleOf(thread: Uint8Array): Promise<string> {
    if (!this.threads.has(hex(thread))) {
      const summary = await this.space.client.read("view_links", { element: thread });
      this.threads.set(hex(thread), summary.state === "live" ? titleOfThread(summary as unknown as Thread) : "(deleted)");
    }
    return this.threads.get(hex(thread)) ?? "";
  }
}

/** Returns a link to the conversation's page. */
async function addConversation(space: Space, archive: Archive, title: string, channel: Uint8Array | null, room?: RoomView): Promise<Content> {
  const folder = archive.reserve(room ? "rooms" : "channels", title);
  const conversation = new Conversation(space, archive, folder);
  const blocks = [heading(1, title)];
  if (room) blocks.push(paragraph(`Members: ${room.members.map(space.nameOf).join(", ")}`));
  for (const message of channel ? await readMessages(space.client, channel) : []) blocks.push(...(await conversation.message(message)));
  if (room) blocks.push(...(await conversation.roomFiles(room)));
  archive.addPage(`${folder}/messages`, title, blocks);
  return paragraph(fileLink(title, `${folder}/messages.html`));
}

/** Returns their part of the index. */
export async function addConversations(space: Space, archive: Archive): Promise<Content[]> {
  const { client } = space;
  const rooms = (await readView(client, "view_rooms", { limit: maxListed }))?.rooms ?? [];
  const channels = await readChannels(client);
  if (Math.max(rooms.length, channels.length) >= maxListed) archive.missing.push(`Any channels or rooms beyond ${maxListed}`);
  const links = [];
  for (const { channel, name } of channels.filter(({ room }) => !room)) {
    links.push(await archive.attempt(`The channel ${name}`, () => addConversation(space, archive, name, channel)));
  }
  for (const { room, title } of rooms) {
    const view = await readView(client, "view_room", { room, last: maxListed });
    if (view?.found) links.push(await archive.attempt(`The room ${title}`, () => addConversation(space, archive, title, view.channel, view)));
  }
  return [heading(2, "Channels and rooms"), ...list(links.filter((link) => link !== undefined))];
}
