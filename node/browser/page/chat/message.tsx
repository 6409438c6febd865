import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { Hints } from "../agents/hints.tsx";
import { hex } from "../bytes.ts";
import { keepDraft, useDraft } from "../drafts.ts";
import { ElementLink, nounOf } from "../elements.tsx";
import { isTypingElsewhere } from "../focus.ts";
import { Icon } from "../icons.tsx";
import { submits } from "../keyboard.ts";
import { Linked } from "../linked.tsx";
import { MentionField } from "../mentions/field.tsx";
import { usersIn } from "../mentions/names.ts";
import { same, useStable } from "../read.ts";
import { CopyLink, foreignTarget, TargetLink } from "../spaces/links.tsx";
import { routeTo, useSpace, useWrite } from "../state.ts";
import { When } from "../times.tsx";
import { useDeletion } from "../trash/deletion.tsx";
import { Avatar, IconButton, submitTo } from "../widgets.tsx";
import { AttachedFile } from "./attachments.tsx";
import { type Delivery, textForFiles } from "./composer.tsx";
import { isInText, linkTargets, maxLinks } from "./links.ts";
import { ReactionPicker, Reactions } from "./reactions.tsx";
import { fits } from "./text.ts";
import { type ChatMessage, type Link, startedFrom } from "./views.ts";

interface Props {
  message: ChatMessage;
  /** Whether it goes on from the message before it, and so needs no name. */
  continues: boolean;
  /** Whether a link or a search has led to it. */
  target: boolean;
  /** Whether the next row stands for the thread that answers it. */
  threadFollows: boolean;
  state?: Delivery;
  /** Must stay the same function. Absent within a thread. */
  startThread?: (from: ChatMessage) => void;
}

/** Renders a message again only if it has changed, so a new one costs the others one comparison each. */
export function MessageRow(props: Props) {
  const stable = useStable(props);
  return useMemo(() => <Body {...stable} />, [stable]);
}

export const isAnswer = ({ type, direction, label }: Link): boolean => type === "Thread" && direction === "in" && label === startedFrom;

/** Earlier releases listed the files' names. */
function standsForFiles({ text, attachments }: ChatMessage): boolean {
  return text === textForFiles(attachments.length) || text === attachments.map(({ name }) => name).join(", ");
}

const editOf = ({ message }: ChatMessage) => `edit ${hex(message)}`;

function Body({ message, continues, target, threadFollows, state, startThread }: Props) {
  const { client, nameOf, isMe, isAdmin, canWrite } = useSpace();
  const discard = useDeletion();
  const article = useRef<HTMLElement>(null);
  const [reached, setReached] = useState(false); // its buttons are made once the pointer or the focus has been there
  const [mode, setMode] = useState<"editing" | "reacting" | undefined>(() => (client.drafts.text(editOf(message)) === undefined ? undefined : "editing"));
  const refocus = () => article.current?.focus({ preventScroll: true });
  const finish = () => {
    keepDraft(client, editOf(message), undefined);
    if (!isTypingElsewhere(article.current)) refocus();
    setMode(undefined);
  };
  const remove = () => {
    article.current?.parentElement?.focus();
    void discard({ noun: "message", element: message.message });
  };
  const answer = message.links.find(isAnswer);
  const reply = () => (answer ? location.assign(routeTo("chat", message.channel, answer.element)) : startThread?.(message));

  const mine = isMe(message.author);
  const removable = canWrite && (isAdmin || mine);
  const onlyFiles = message.attachments.length > 0 && standsForFiles(message);
  const isListed = (link: Link) => (link.space ? !isInText(link, message.text) : link.state === "live" && !(threadFollows && link === answer));
  const links = message.links.filter(isListed).slice(0, maxLinks);
  const delivery = state === "durable" ? "Saved on the server" : "Saved in this browser, not yet on the server";
  const classes = ["message", continues && "continues", message.mentions.some(isMe) && "mentioned", target && "target", threadFollows && "answered"];
  return (
    <article
      ref={article}
      class={classes.filter(Boolean).join(" ")}
      data-state={state}
      tabIndex={-1}
      onPointerEnter={() => setReached(true)}
      onFocusIn={() => setReached(true)}
      onKeyDown={(event) => {
        if (event.key !== "Escape" || !mode) return;
        event.stopPropagation();
        finish();
      }}
    >
      {!continues && <Avatar user={message.author} />}
      {reached && mode !== "editing" && (
        <span class="message-tools" role="group" aria-label="Actions">
          {canWrite && <IconButton icon="smile" label="Add a reaction" onClick={() => setMode(mode ? undefined : "reacting")} />}
          {canWrite && startThread && <IconButton icon="reply" label="Reply in a thread" onClick={reply} />}
          {canWrite && mine && <IconButton icon="edit" label="Edit message" onClick={() => setMode("editing")} />}
          <CopyLink element={message.message} />
          {removable && <IconButton icon="trash" label="Delete message" onClick={remove} />}
        </span>
      )}
      <div>
        <header>
          <strong class={continues ? "visually-hidden" : undefined}>{nameOf(message.author)}</strong> <When time={message.time} dated />
        </header>
        {mode === "editing" ? (
          <Editing message={message} finish={finish} />
        ) : (
          <>
            <span class="message-text" hidden={onlyFiles}>
              {message.text === "" ? <em class="muted">Erased</em> : <Linked text={message.text} />}
            </span>
            {message.edited && <small class="muted"> (edited)</small>}
            {state && (
              <span class={`delivery ${state}`} role="img" aria-label={delivery} title={delivery}>
                <Icon name={state === "durable" ? "checks" : "check"} />
              </span>
            )}
          </>
        )}
        {message.attachments.length > 0 && (
          <div class="attachments">
            {message.attachments.map((file) => (
              <AttachedFile key={hex(file.attachment)} file={file} removable={removable} />
            ))}
          </div>
        )}
        {message.reactions.length > 0 && <Reactions message={message} refocus={refocus} />}
        {mode === "reacting" && <ReactionPicker message={message} close={finish} />}
        {links.map((link) => (
          <ListedLink key={hex(link.reference)} link={link} />
        ))}
        <Hints hints={message.hints} compact />
      </div>
    </article>
  );
}

function ListedLink({ link }: { link: Link }) {
  const target = foreignTarget(link);
  return (
    <p class="message-link">
      <span>{target ? "link" : nounOf(link.type)}</span> {target ? <TargetLink target={target} /> : <ElementLink to={link} />}
    </p>
  );
}

function Editing({ message, finish }: { message: ChatMessage; finish: () => void }) {
  const space = useSpace();
  const write = useWrite();
  const field = useRef<HTMLTextAreaElement>(null);
  const [text, setText] = useDraft(editOf(message), message.text);
  useLayoutEffect(() => {
    field.current?.focus();
    field.current?.setSelectionRange(text.length, text.length);
  }, []);
  const save = async () => {
    const wanted = text.trim();
    if (wanted === message.text) return finish();
    if (wanted === "" || !fits("edit the message", wanted)) return;
    // Mentions that the text never named, or named by a former name, stay unless the edit changes whom it names.
    const mentions = usersIn(wanted, space);
    const changed = !same(mentions, usersIn(message.text, space));
    const accepted = await write("edit the message", "edit_message", { message: message.message, text: wanted, ...(changed && { mentions }) });
    if (!accepted) return;
    void linkTargets(space.client, message.message, wanted, message);
    finish();
  };
  return (
    <form class="message-editing" onSubmit={submitTo(save)}>
      <MentionField
        below
        field={field}
        aria-label="Edited message"
        value={text}
        setText={setText}
        onKeyDown={(event) => {
          if (!submits(event)) return;
          event.preventDefault();
          void save();
        }}
      />
      <button class="primary" disabled={text.trim() === ""}>
        Save
      </button>
      <button type="button" onClick={finish}>
        Cancel
      </button>
    </form>
  );
}
