import { useLayoutEffect, useRef, useState } from "preact/hooks";
import type { Accepted } from "../../src/client.ts";
import { clip, firstElement, hex } from "../bytes.ts";
import { Icon } from "../icons.tsx";
import { report, Shared, useSpace, useWrite } from "../state.ts";
import { IconButton, size, submitTo } from "../widgets.tsx";
import { maxAttachment } from "./attachments.tsx";
import { fits, mentionsIn, submits } from "./text.ts";

export type Delivery = "sent" | "durable";

/** What became of the messages that this tab has sent, by operation. */
export const deliveries = new Shared<Record<string, Delivery | undefined>>({});

interface Draft {
  text: string;
  files: File[];
}

/** What is not sent yet, by channel or thread. */
const drafts = new Map<string, Draft>();

const maxFiles = 10;

// The node's limits, in bytes.
const maxName = 256;
const maxMediaType = 255;

const nameOf = (file: File) => clip(file.name, maxName) || "file";

/** Returns the text of a message that has only files, since the node takes no empty one. */
export const textForFiles = (names: string[]): string => names.join(", ");

function whyNot(file: File, before: number): string | undefined {
  if (file.size === 0) return "it is empty";
  if (file.size > maxAttachment) return "it is larger than 8 MiB";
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
  const place = hex(thread ?? channel);
  const [draft] = useState(() => drafts.get(place) ?? { text: "", files: [] });
  const [files, showFiles] = useState(draft.files);
  const [storing, setStoring] = useState(0);
  const field = useRef<HTMLTextAreaElement>(null);
  const chooser = useRef<HTMLInputElement>(null);
  const setText = (text: string) => {
    draft.text = text;
    if (field.current) field.current.value = text;
  };
  const setFiles = (all: File[]) => {
    draft.files = all;
    showFiles(all);
  };
  useLayoutEffect(() => {
    drafts.set(place, draft);
    setText(draft.text);
  }, []);

  const add = (chosen: FileList | null | undefined) => {
    for (const file of chosen ?? []) {
      const why = whyNot(file, draft.files.length);
      if (why) report(`attach ${nameOf(file)}`, why);
      else setFiles([...draft.files, file]);
    }
    field.current?.focus();
  };

  /** A file that cannot be attached returns to the draft. */
  const attach = async (message: Uint8Array, file: File): Promise<Accepted | undefined> => {
    const action = `attach ${nameOf(file)}`;
    const data = await file.arrayBuffer().catch((error) => report(action, error));
    const type = /^.+\/.+$/.test(file.type) && file.type.length <= maxMediaType ? file.type : "application/octet-stream";
    const accepted = data && (await write(action, "add_attachment", { message, name: nameOf(file), media_type: type, data: new Uint8Array(data) }));
    if (!accepted) setFiles([...draft.files, file]);
    return accepted || undefined;
  };

  const send = async () => {
    const typed = draft.text.trim();
    const chosen = draft.files;
    const text = typed || textForFiles(chosen.map(nameOf));
    if (!text || !fits("send the message", text)) return;
    setText("");
    setFiles([]);
    onSend();
    const mentions = mentionsIn(typed, space);
    const accepted = await write("send the message", "send_message", { channel, thread, text, ...(mentions.length > 0 && { mentions }) });
    if (!accepted) {
      setText([typed, draft.text].filter(Boolean).join("\n"));
      return setFiles([...chosen, ...draft.files]);
    }
    const op = accepted.body.op as Uint8Array;
    const note = (state: Delivery) => deliveries.update((all) => ({ ...all, [hex(op)]: state }));
    const durable = [accepted.durable];
    setStoring((n) => n + chosen.length);
    for (const file of chosen) {
      const attached = await attach(firstElement(op), file);
      if (attached) durable.push(attached.durable);
      setStoring((n) => n - 1);
    }
    note("sent");
    Promise.all(durable).then(
      () => note("durable"),
      () => undefined, // the node has stopped, and the page says so
    );
  };

  const remove = (file: File) => {
    setFiles(draft.files.filter((other) => other !== file));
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
      {storing > 0 && <p role="status">Storing the files…</p>}
      {files.length > 0 && (
        <ul aria-label="Files to send">
          {files.map((file, i) => (
            <li key={i}>
              <span class="label">{nameOf(file)}</span> <small class="muted">{size(file.size)}</small>
              <IconButton icon="close" label={`Do not send ${nameOf(file)}`} onClick={() => remove(file)} />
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
      <textarea
        ref={field}
        aria-label={thread ? "Reply" : "Message"}
        placeholder={placeholder}
        rows={1}
        onInput={(event) => (draft.text = event.currentTarget.value)}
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
      <button class="icon-button primary" aria-label="Send" title="Send">
        <Icon name="send" />
      </button>
    </form>
  );
}
