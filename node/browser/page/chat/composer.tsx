import { useLayoutEffect, useRef, useState } from "preact/hooks";
import type { Client } from "../../src/client.ts";
import type { UnsentFile } from "../../src/drafts.ts";
import { firstElement, hex } from "../bytes.ts";
import { keepDraft } from "../drafts.ts";
import { readFileLimits } from "../files.ts";
import { Icon } from "../icons.tsx";
import { submits } from "../keyboard.ts";
import { MentionField } from "../mentions/field.tsx";
import { usersIn } from "../mentions/names.ts";
import { report, Shared, useSpace, useWrite } from "../state.ts";
import { count, IconButton, size, submitTo } from "../widgets.tsx";
import { linkTargets } from "./links.ts";
import { fits } from "./text.ts";
import { attachAll, changeUnsent, nameOf, newUnsent, unsentFiles } from "./unsent.ts";

export type Delivery = "sent" | "durable";

/** What became of the messages that this tab has sent, by operation. */
export const deliveries = new Shared<Record<string, Delivery | undefined>>({});

/** What is not sent yet in a channel or thread. */
class Draft {
  text: string;
  /** The messages that the node has not accepted yet. They are stored with the text, and are a part of it after a reload. */
  readonly sending = new Set<{ text: string; files: UnsentFile[] }>();

  constructor(
    private readonly client: Client,
    private readonly place: string,
  ) {
    this.text = client.drafts.text(`message ${place}`) ?? "";
  }

  get files(): UnsentFile[] {
    const taken = [...this.sending].flatMap(({ files }) => files);
    return unsentFiles.get().filter((unsent) => unsent.place === this.place && !unsent.message && !taken.includes(unsent));
  }

  store(): void {
    keepDraft(this.client, `message ${this.place}`, [...this.sending, this].map(({ text }) => text).filter(Boolean).join("\n") || undefined);
  }
}

const drafts = new Map<string, Draft>();

const maxFiles = 10;

/** Returns the text of a message that has only files, since the node takes no empty one. A name in it would outlast its file. */
export const textForFiles = (files: number): string => (files === 0 ? "" : `Sent ${count(files, "file")}`);

function whyNot(file: File, before: number, most: number): string | undefined {
  if (file.size === 0) return "it is empty";
  if (file.size > most) return `it has ${size(file.size)}, and the limit is ${size(most)}`;
  return before >= maxFiles ? `a message takes at most ${maxFiles} files` : undefined;
}

interface Props {
  channel: Uint8Array;
  thread?: Uint8Array;
  placeholder: string;
  onSend: () => void;
}

export function Composer({ channel, thread, placeholder, onSend }: Props) {
  const space = useSpace();
  const write = useWrite();
  const { client } = space;
  const place = hex(thread ?? channel);
  const [draft] = useState(() => drafts.get(place) ?? new Draft(client, place));
  const storing = unsentFiles.use().some((unsent) => unsent.place === place && unsent.message);
  const field = useRef<HTMLTextAreaElement>(null);
  const chooser = useRef<HTMLInputElement>(null);
  const setText = (text: string) => {
    draft.text = text;
    draft.store();
    if (field.current && field.current.value !== text) field.current.value = text;
  };
  useLayoutEffect(() => {
    drafts.set(place, draft);
    setText(draft.text);
  }, []);
  const showFiles = () => unsentFiles.update((all) => [...all]);

  // A message that is sent at once must wait for the files that were chosen before it.
  const adding = useRef<Promise<void> | undefined>(undefined);
  const addFiles = async (chosen: File[]) => {
    const { attachment } = await readFileLimits(client);
    for (const file of chosen) {
      const why = whyNot(file, draft.files.length, attachment);
      if (why) report(`attach ${nameOf(file)}`, why);
      else void changeUnsent(client, [newUnsent(place, file)]);
    }
  };
  const add = (chosen: FileList | null | undefined) => {
    const added = addFiles([...(chosen ?? [])]).catch((error) => report("attach the files", error));
    adding.current = added;
    void added.then(() => adding.current === added && (adding.current = undefined));
    field.current?.focus();
  };

  const send = async () => {
    if (adding.current) await adding.current;
    const sent = { text: draft.text.trim(), files: draft.files };
    const text = sent.text || textForFiles(sent.files.length);
    if (!text || !fits("send the message", text)) return;
    draft.sending.add(sent);
    setText("");
    showFiles();
    onSend();
    const mentions = usersIn(sent.text, space);
    const accepted = await write("send the message", "send_message", { channel, thread, text, ...(mentions.length > 0 && { mentions }) });
    draft.sending.delete(sent);
    if (!accepted) {
      setText([sent.text, draft.text].filter(Boolean).join("\n"));
      return showFiles();
    }
    draft.store();
    const op = accepted.body.op as Uint8Array;
    void linkTargets(client, firstElement(op), sent.text);
    const note = (state: Delivery) => deliveries.update((all) => ({ ...all, [hex(op)]: state }));
    const attached = sent.files.length > 0 ? await attachAll(client, firstElement(op), sent.files) : [];
    note("sent");
    Promise.all([accepted, ...attached].map(({ durable }) => durable)).then(
      () => note("durable"),
      () => undefined, // the node has stopped, and the page says so
    );
  };

  const remove = (unsent: UnsentFile) => {
    void changeUnsent(client, [], [unsent]);
    field.current?.focus();
  };
  const hasFiles = (event: DragEvent) => event.dataTransfer?.types.includes("Files");
  return (
    <form
      class="composer with-files"
      onSubmit={submitTo(send)}
      onDragOver={(event) => hasFiles(event) && event.preventDefault()}
      onDrop={(event) => {
        if (!hasFiles(event)) return;
        event.preventDefault();
        add(event.dataTransfer?.files);
      }}
    >
      {storing && <p role="status">Storing the files…</p>}
      {draft.files.length > 0 && (
        <ul aria-label="Files to send">
          {draft.files.map((unsent) => (
            <li key={unsent.id}>
              <span class="label">{nameOf(unsent.file)}</span> <small class="muted">{size(unsent.file.size)}</small>
              <IconButton icon="close" label={`Do not send ${nameOf(unsent.file)}`} onClick={() => remove(unsent)} />
            </li>
          ))}
        </ul>
      )}
      <input
        ref={chooser}
        type="file"
        multiple
        hidden
        onChange={({ currentTarget: input }) => {
          add(input.files);
          input.value = "";
        }}
      />
      <IconButton icon="clip" label="Attach files" onClick={() => chooser.current?.click()} />
      <MentionField
        field={field}
        aria-label={thread ? "Reply" : "Message"}
        placeholder={placeholder}
        rows={1}
        setText={setText}
        onPaste={(event) => {
          // Office programs also copy a picture of the selected text.
          if (!event.clipboardData?.files.length || event.clipboardData.types.includes("text/plain")) return;
          event.preventDefault();
          add(event.clipboardData.files);
        }}
        onKeyDown={(event) => {
          if (!submits(event)) return;
          event.preventDefault();
          void send();
        }}
      />
      {/* The text keeps the focus, so that a phone's keyboard stays open. */}
      <button class="icon-button primary" aria-label="Send" title="Send" onMouseDown={(event) => event.preventDefault()}>
        <Icon name="send" />
      </button>
    </form>
  );
}
