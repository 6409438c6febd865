import { useState } from "preact/hooks";
import { firstElement, hex } from "../bytes.ts";
import "../chat/chat.css";
import { useStandings } from "../chat/channel-settings.tsx";
import { type Aside, Conversation } from "../chat/conversation.tsx";
import { Locate } from "../elements.tsx";
import { Split } from "../layout.tsx";
import { ChannelMark, type ListedChannel, useChannels } from "../messenger/channels.tsx";
import { useOpened } from "../opened.ts";
import { routeTo, useSpace, useWrite } from "../state.ts";
import { Badge, Creator, Empty } from "../widgets.tsx";

/** The element is a channel, or a thread or a message, which then opens in its channel. */
export function Chat({ element }: { element: string }) {
  const { canWrite } = useSpace();
  const write = useWrite();
  const [aside, setAside] = useState<Aside>();
  const listed = useChannels();
  const channels = (listed ?? []).toSorted((a, b) => a.name.localeCompare(b.name));
  const standingOf = useStandings();
  const current = channels.filter(({ channel }) => !standingOf(channel).archived);
  const archived = channels.filter(({ channel }) => standingOf(channel).archived);
  const [showsArchived, setShowsArchived] = useState(false);
  const open = useOpened({ section: "chat", element, items: channels, idOf: ({ channel }) => channel, fallback: current.at(0) ?? channels.at(0) });

  const create = async (name: string) => {
    const accepted = await write("create the channel", "create_channel", { name });
    if (accepted) location.hash = routeTo("chat", firstElement(accepted.body.op as Uint8Array));
    return accepted !== undefined;
  };
  const link = (c: ListedChannel) => (
    <a key={hex(c.channel)} href={routeTo("chat", c.channel)} class={c.unread > 0 ? "unread" : ""} aria-current={c === open ? "page" : undefined}>
      <ChannelMark channel={c} />
      <span class="label">{c.name || "Untitled"}</span>
      <Badge unread={c.unread} />
    </a>
  );
  const links = (
    <>
      {current.map(link)}
      {archived.length > 0 && (
        <button class="archive-toggle" aria-expanded={showsArchived} onClick={() => setShowsArchived(!showsArchived)}>
          Archived ({archived.length}) <Badge unread={archived.reduce((sum, { unread }) => sum + unread, 0)} />
        </button>
      )}
      {archived.filter((c) => showsArchived || c === open).map(link)}
    </>
  );
  return (
    <Split title="Chat" list="Channels" chosen={element !== ""} links={links} creator={<Creator label="New channel" create={create} />}>
      {open && <Conversation key={hex(open.channel)} channel={open} channels={channels} aside={aside} setAside={setAside} />}
      {listed && !open && element && <Locate element={element} />}
      {listed && !open && !element && (
        <Empty icon="chat" title="No channels yet">
          {canWrite ? "Name a new channel to start a conversation." : "Channels appear here when a member creates them."}
        </Empty>
      )}
    </Split>
  );
}
