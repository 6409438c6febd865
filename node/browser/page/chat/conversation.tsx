// An open channel, and the panel beside it. The address names the open thread, or the message to point out.
import { useCallback, useEffect, useMemo, useRef, useState } from "preact/hooks";
import { fromHex } from "../../src/bytes.ts";
import type { Client } from "../../src/client.ts";
import { Hints } from "../agents/hints.tsx";
import { AgentButton } from "../agents/run.tsx";
import { hex } from "../bytes.ts";
import { Icon, type IconName } from "../icons.tsx";
import { BackToList } from "../layout.tsx";
import { channelLabel, ChannelMark, type ListedChannel } from "../messenger/channels.tsx";
import { isElementID } from "../read.ts";
import { CopyLink } from "../spaces/links.tsx";
import { report, routeTo, useRoute, useSpace, useView } from "../state.ts";
import type { Channel } from "../views.ts";
import { count, Empty } from "../widgets.tsx";
import { ChannelSettings, useStandings } from "./channel-settings.tsx";
import { isVisible, latestShown } from "./history.ts";
import { Log } from "./log.tsx";
import { Search } from "./search.tsx";
import { newReplies, noteOwnReplies } from "./thread-row.tsx";
import { NewThread, OpenThread, ThreadList } from "./threads.tsx";
import type { ChatMessage, MessageView } from "./views.ts";

export type Aside = { show: "search" | "threads" | "settings" } | { show: "new thread"; from?: ChatMessage };

/** What an address names in a channel: a thread, a message, or a reply with its thread. */
interface Place {
  thread?: Uint8Array;
  message?: string;
}

async function findPlace(client: Client, channel: Uint8Array, id: string): Promise<Place | undefined> {
  if (!isElementID(id)) return undefined;
  const isThread = async (thread: Uint8Array) => (await client.read("view_channel", { channel, thread, last: 1 })).found === true;
  if (await isThread(fromHex(id))) return { thread: fromHex(id) };
  const reply = (await client.read("view_message", { message: fromHex(id) })) as unknown as MessageView;
  if (!reply.found || hex(reply.messages[0].channel) !== hex(channel)) return undefined;
  const { thread } = reply.messages[0];
  return thread && (await isThread(thread)) ? { thread, message: id } : { message: id };
}

function usePlace(channel: Uint8Array): Place {
  const { client } = useSpace();
  const [, element, detail] = useRoute();
  const id = element === hex(channel) ? detail : "";
  const [place, setPlace] = useState<Place>({});
  useEffect(() => {
    if (!id) return setPlace({});
    let left = false;
    findPlace(client, channel, id).then(
      (found) => {
        if (left) return;
        setPlace(found ?? {});
        if (!found) report("open that", "it was deleted, or has not arrived yet");
      },
      (error) => report("open that", error),
    );
    return () => (left = true);
  }, [id]);
  return place;
}

interface Props {
  channel: ListedChannel;
  channels: Channel[];
  /** The panel that shows while no thread is open. It outlives a change of the channel. */
  aside?: Aside;
  setAside: (aside?: Aside) => void;
}

export function Conversation({ channel: card, channels, aside, setAside }: Props) {
  const { channel, name } = card;
  const reply = useView("view_channel", { channel, last: latestShown });
  const view = reply?.found ? reply : undefined;
  const { isMe } = useSpace();
  if (view) noteOwnReplies(view, isMe);
  const latest = useMemo(() => view && { messages: view.messages, earlier: view.count - view.messages.length, later: 0 }, [view]);
  const { thread, message } = usePlace(channel);
  // A room's channel shows the room's title, which a new name would make public.
  const manageable = useStandings()(channel).manageable && !card.room;
  const column = useRef<HTMLDivElement>(null);

  const closeThread = () => location.assign(routeTo("chat", channel));
  const open = useCallback((wanted?: Aside) => {
    closeThread();
    setAside(wanted);
  }, []);
  const startThread = useCallback((from: ChatMessage) => open({ show: "new thread", from }), []);
  const close = () => setAside(undefined);
  const dropNewThread = () => {
    if (aside?.show === "new thread") close();
  };
  useEffect(dropNewThread, []); // it was meant for another channel
  useEffect(() => thread && dropNewThread(), [thread]);

  const shown = thread ? undefined : aside?.show;
  const toggle = (show: "search" | "threads" | "settings", icon: IconName, label: string, news = 0) => (
    <button
      class="icon-button"
      aria-description={news > 0 ? `${news} with new replies` : undefined}
      title={label}
      aria-expanded={shown === show}
      onClick={() => (shown === show ? close() : open({ show }))}
    >
      <Icon name={icon} />
      <span class="visually-hidden">{label}</span>
      {news > 0 && <span class="badge" aria-hidden="true">{news}</span>}
    </button>
  );
  const withNews = view?.threads.filter((other) => newReplies(other) > 0 && (!thread || hex(other.thread) !== hex(thread))).length;
  return (
    <div class="conversation">
      <div class="chat-column" ref={column}>
        <div class="pane-header">
          <BackToList />
          <h2>
            <ChannelMark channel={card} />{" "}
            {name}
          </h2>
          {view && <span class="muted">{`${count(view.count, "message")} · ${count(view.participant_count, "participant")}`}</span>}
          {view && view.count > 0 && <AgentButton label="Summarize" agent="triage" args={{ channel }} />}
          {toggle("threads", "threads", "Threads", withNews)}
          {toggle("search", "search", "Search")}
          <CopyLink element={channel} />
          {manageable && toggle("settings", "settings", "Channel settings")}
        </div>
        <div class="chat-hints">
          <Hints hints={view?.hints} />
        </div>
        {view && latest && (
          <Log
            channel={channel}
            latest={latest}
            unread={view.unread}
            threads={view.threads}
            target={thread ? undefined : message}
            placeholder={`Write to ${channelLabel(card)}`}
            startThread={startThread}
          >
            <Empty icon="chat" title="No messages yet">
              This is the beginning of the channel.
            </Empty>
          </Log>
        )}
      </div>
      {view && thread && <OpenThread key={hex(thread)} view={view} thread={thread} target={message} close={closeThread} />}
      {view && shown === "threads" && <ThreadList view={view} close={close} start={() => open({ show: "new thread" })} />}
      {!thread && aside?.show === "new thread" && <NewThread key={aside.from && hex(aside.from.message)} channel={channel} from={aside.from} close={close} />}
      {shown === "settings" && manageable && <ChannelSettings card={card} close={close} />}
      {shown === "search" && <Search channel={card} channels={channels} close={close} leave={() => isVisible(column.current) || close()} />}
    </div>
  );
}
