import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { firstElement, hex, operationOf, utf8Length } from "../bytes.ts";
import { Icon } from "../icons.tsx";
import { report, routeTo, Shared, useSpace, useView, useWrite } from "../state.ts";
import type { Channel, Message } from "../views.ts";
import { Avatar, Badge, count, Creator, Empty, IconButton, Linked, Split } from "../widgets.tsx";

// The node's limits.
const maxText = 4000;
const maxMentions = 32;
const maxListed = 1000;

/** A read mark is an operation, so a burst of messages gets one. */
const readDelayMs = 1500;

/** What became of the messages that this tab has sent, by operation. */
const deliveries = new Shared<Record<string, "sent" | "durable" | undefined>>({});

/** Unsent text, by channel. */
const drafts = new Map<string, string>();

export function Chat({ element }: { element: string }) {
  const { canWrite } = useSpace();
  const write = useWrite();
  const inbox = useView("view_inbox", { limit: maxListed });
  const channels = (inbox?.channels ?? []).toSorted((a, b) => a.name.localeCompare(b.name));
  const open = element ? channels.find(({ channel }) => hex(channel) === element) : channels.at(0);
  useEffect(() => {
    // Another user's new channel must not replace the one that opened by itself.
    if (open && !element) location.replace(routeTo("chat", open.channel));
  }, [open, element]);

  const create = async (name: string) => {
    const accepted = await write("create the channel", "create_channel", { name });
    if (accepted) location.hash = routeTo("chat", firstElement(accepted.body.op as Uint8Array));
    return accepted !== undefined;
  };
  const links = channels.map((c) => (
    <a key={hex(c.channel)} href={routeTo("chat", c.channel)} class={c.unread > 0 ? "unread" : ""} aria-current={c === open ? "page" : undefined}>
      <span class="hash" aria-hidden="true">#</span>
      <span class="label">{c.name}</span>
      <Badge unread={c.unread} />
    </a>
  ));
  return (
    <Split title="Chat" list="Channels" links={links} creator={<Creator label="New channel" create={create} />}>
      {open && <Conversation key={hex(open.channel)} channel={open} />}
      {inbox && !open && (
        <Empty icon="chat" title={channels.length > 0 ? "Choose a channel" : "No channels yet"}>
          {canWrite ? "Name a new channel to start a conversation." : "Channels appear here when a member creates them."}
        </Empty>
      )}
    </Split>
  );
}

function Conversation({ channel: { channel, name, unread } }: { channel: Channel }) {
  const { canWrite } = useSpace();
  const [last, setLast] = useState(50);
  const reply = useView("view_channel", { channel, last });
  const view = reply?.found ? reply : undefined;
  const messages = view?.messages ?? [];
  const states = deliveries.use();
  useMarkRead(channel, canWrite && unread > 0 ? messages.at(-1)?.message : undefined);

  // The log follows new messages while it is at its end, and keeps its place when earlier ones are added.
  const log = useRef<HTMLDivElement>(null);
  const fromEnd = useRef(0);
  const growing = useRef(false);
  useLayoutEffect(() => {
    const box = log.current;
    if (box && (fromEnd.current < 40 || growing.current)) box.scrollTop = box.scrollHeight - box.clientHeight - fromEnd.current;
    growing.current = false;
  }, [view]);
  const showEarlier = () => {
    growing.current = true;
    setLast(Math.min(last * 4, maxListed));
  };
  const onScroll = ({ currentTarget: box }: { currentTarget: HTMLElement }) => {
    fromEnd.current = box.scrollHeight - box.clientHeight - box.scrollTop;
  };

  return (
    <>
      <div class="pane-header">
        <h2>
          <span class="hash" aria-hidden="true"># </span>
          {name}
        </h2>
        {view && <span class="muted">{`${count(view.count, "message")} · ${count(view.participant_count, "participant")}`}</span>}
      </div>
      <div class="messages" role="log" aria-label="Messages" tabIndex={0} ref={log} onScroll={onScroll}>
        {view?.count === 0 && (
          <Empty icon="chat" title="No messages yet">
            Everyone in this space can read what is written here.
          </Empty>
        )}
        {view && view.count > messages.length && last < maxListed && <button onClick={showEarlier}>Show earlier messages</button>}
        {messages.map((message, i) => (
          <Entry
            key={hex(message.message)}
            message={message}
            continues={i > 0 && hex(messages[i - 1].author) === hex(message.author)}
            state={states[operationOf(message.message)]}
          />
        ))}
      </div>
      {canWrite ? (
        <Composer channel={channel} name={name} onSend={() => (fromEnd.current = 0)} />
      ) : (
        <p class="pane-footer">As a guest you can read this channel, but not write in it.</p>
      )}
    </>
  );
}

/** Marks the channel as read up to a message, while the tab is visible. */
function useMarkRead(channel: Uint8Array, through: Uint8Array | undefined) {
  const write = useWrite();
  const latest = useRef(through);
  latest.current = through;
  useEffect(() => {
    if (!through) return;
    const timer = setInterval(() => {
      if (document.hidden || !latest.current) return;
      void write("mark the channel as read", "mark_chat_read", { channel, through: latest.current });
      latest.current = undefined;
    }, readDelayMs);
    return () => clearInterval(timer);
  }, [through === undefined]);
}

function Entry({ message, continues, state }: { message: Message; continues: boolean; state?: "sent" | "durable" }) {
  const { nameOf, isMe, isAdmin, canWrite } = useSpace();
  const write = useWrite();
  const remove = () => {
    if (confirm("Delete this message for everyone?")) void write("delete the message", "delete_message", { message: message.message });
  };
  const delivery = state === "durable" ? "Durable: a beacon has stored it" : "Sent: saved in this browser, not yet on a beacon";
  return (
    <article class={`message${continues ? " continues" : ""}${message.mentions.some(isMe) ? " mentioned" : ""}`} data-state={state}>
      {!continues && <Avatar user={message.author} />}
      <div>
        <strong class={continues ? "visually-hidden" : "author"}>{nameOf(message.author)}</strong>
        <span class="message-text">
          <Linked text={message.text} />
        </span>
        {message.edited && <small class="muted"> (edited)</small>}
        {state && (
          <span class={`delivery ${state}`} role="img" aria-label={delivery} title={delivery}>
            <Icon name={state === "durable" ? "checks" : "check"} />
          </span>
        )}
      </div>
      {canWrite && (isAdmin || isMe(message.author)) && <IconButton icon="trash" label="Delete message" onClick={remove} />}
    </article>
  );
}

function Composer({ channel, name, onSend }: { channel: Uint8Array; name: string; onSend: () => void }) {
  const { members, nameOf } = useSpace();
  const write = useWrite();
  const field = useRef<HTMLTextAreaElement>(null);
  const setDraft = (text: string) => {
    drafts.set(hex(channel), text);
    if (field.current) field.current.value = text;
  };
  useLayoutEffect(() => setDraft(drafts.get(hex(channel)) ?? ""), []);

  const send = async () => {
    const text = field.current?.value.trim();
    if (!text) return;
    if (utf8Length(text) > maxText) return report("send the message", `it has ${utf8Length(text)} bytes, and the limit is ${maxText}`);
    setDraft("");
    onSend();
    // A name that several members have means all of them, unless the beginning of a key follows.
    const named = (name: string) => name !== "" && text.split(`@${name}`).slice(1).some((rest) => !/^([\p{L}\p{N}]| #[0-9a-f]{6})/u.test(rest));
    const mentions = members.filter((member) => named(member.name) || named(nameOf(member.user))).slice(0, maxMentions).map((member) => member.user);
    const accepted = await write("send the message", "send_message", { channel, text, ...(mentions.length > 0 && { mentions }) });
    if (!accepted) return setDraft([text, drafts.get(hex(channel))].filter(Boolean).join("\n"));
    const note = (state: "sent" | "durable") => deliveries.update((all) => ({ ...all, [hex(accepted.body.op as Uint8Array)]: state }));
    note("sent");
    accepted.durable.then(
      () => note("durable"),
      () => undefined, // the node has stopped, and the page says so
    );
  };
  return (
    <form
      class="composer"
      onSubmit={(event) => {
        event.preventDefault();
        void send();
      }}
    >
      <textarea
        ref={field}
        aria-label="Message"
        placeholder={`Write to #${name}`}
        rows={1}
        onInput={(event) => drafts.set(hex(channel), event.currentTarget.value)}
        onKeyDown={(event) => {
          if (event.key !== "Enter" || event.shiftKey || event.isComposing) return;
          event.preventDefault();
          void send();
        }}
      />
      <button class="icon-button primary" aria-label="Send" title="Send">
        <Icon name="send" />
      </button>
    </form>
  );
}
