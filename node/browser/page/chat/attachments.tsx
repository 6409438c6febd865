// A message's files. Their names, types and sizes are their author's claims, so only the bytes decide what is shown inline.
import { useEffect, useRef, useState } from "preact/hooks";
import type { Client } from "../../src/client.ts";
import { saveAs } from "../files.ts";
import { Icon } from "../icons.tsx";
import { loadPicture, pictureTypes } from "../pictures.ts";
import { explain, report, useSpace } from "../state.ts";
import { useDeletion } from "../trash/deletion.tsx";
import { IconButton, size } from "../widgets.tsx";
import type { Attachment } from "./views.ts";

/** Larger pictures are only downloaded. */
const maxPreview = 8 << 20;

const failures = new Map([
  ["unavailable", "no device that has it is in reach"],
  ["withdrawn", "it was removed"],
  ["corrupt", "its content is not what its author described"],
]);

export async function fetchData(client: Client, { attachment }: Attachment): Promise<Uint8Array<ArrayBuffer>> {
  const reply = await client.read("fetch_attachment", { attachment });
  if (reply.state !== "done") throw new Error(failures.get(reply.reason as string) ?? (reply.why as string));
  return reply.data as Uint8Array<ArrayBuffer>;
}

/** The node fetches four pieces at once. Previews take two places, so that a download finds one. */
const lanes: Promise<unknown>[] = [Promise.resolve(), Promise.resolve()];

function inTurn<T>(work: () => Promise<T>): Promise<T> {
  const result = (lanes.shift() ?? Promise.resolve()).then(work);
  lanes.push(result.catch(() => {}));
  return result;
}

/** Without the characters that reverse the text after them, which can disguise a program as a picture. */
const shownName = ({ name }: Attachment) => name.replace(/[\p{Cc}\p{Bidi_Control}]/gu, "") || "file";

type Picture = { state: "waiting" | "refused" } | { state: "shown"; url: string } | { state: "failed"; why: string };

/** Fetches a picture once it comes into view. Its box has one height in all states, so the messages do not move. */
function Preview({ file }: { file: Attachment }) {
  const { client } = useSpace();
  const box = useRef<HTMLDivElement>(null);
  const [picture, setPicture] = useState<Picture>({ state: "waiting" });
  const [attempt, setAttempt] = useState(0);
  const [enlarged, setEnlarged] = useState(false);
  useEffect(() => {
    let left = false;
    let url: string | undefined;
    const release = () => url && URL.revokeObjectURL(url);
    const load = async () => {
      if (left) return;
      url = await loadPicture(await fetchData(client, file)).then((image) => image.src, () => undefined);
      if (left) release();
      else setPicture(url ? { state: "shown", url } : { state: "refused" });
    };
    const observer = new IntersectionObserver((entries) => {
      if (!entries.some((entry) => entry.isIntersecting)) return;
      observer.disconnect();
      inTurn(load).catch((error) => left || setPicture({ state: "failed", why: explain(error) }));
    });
    if (box.current) observer.observe(box.current);
    return () => {
      left = true;
      observer.disconnect();
      release();
    };
  }, [attempt]);
  const retry = () => {
    setPicture({ state: "waiting" });
    setAttempt(attempt + 1);
  };
  if (picture.state === "refused") return null;
  return (
    <div class="attachment-preview" ref={box}>
      {picture.state === "waiting" && <Icon name="image" />}
      {picture.state === "failed" && (
        <p>
          No preview: {picture.why}. <button onClick={retry}>Try again</button>
        </p>
      )}
      {picture.state === "shown" && (
        <button title="Enlarge" onClick={() => setEnlarged(true)}>
          <img src={picture.url} alt={shownName(file)} />
        </button>
      )}
      {picture.state === "shown" && enlarged && (
        <dialog
          class="attachment-enlarged"
          aria-label={shownName(file)}
          ref={(dialog) => void Promise.resolve().then(() => dialog?.isConnected && dialog.showModal())}
          onClose={() => setEnlarged(false)}
          onKeyDown={(event) => event.stopPropagation()}
          onClick={(event) => event.currentTarget.close()}
        >
          <img src={picture.url} alt={shownName(file)} />
          <button>Close</button>
        </dialog>
      )}
    </div>
  );
}

export function AttachedFile({ file, removable }: { file: Attachment; removable: boolean }) {
  const { client } = useSpace();
  const discard = useDeletion();
  const [fetching, setFetching] = useState(false);
  const name = shownName(file);
  const download = async () => {
    setFetching(true);
    try {
      saveAs(name, await fetchData(client, file));
    } catch (error) {
      report(`download ${name}`, error);
    } finally {
      setFetching(false);
    }
  };
  const remove = () => void discard({ noun: "file", element: file.attachment, request: ["remove_attachment", "attachment"] });
  const isPicture = pictureTypes.includes(file.media_type) && file.size <= maxPreview;
  return (
    <div class="attachment">
      {isPicture && <Preview file={file} />}
      <div class="attachment-name">
        <button title="Download" aria-busy={fetching} onClick={() => fetching || void download()}>
          {fetching ? <span class="spinner" /> : <Icon name="download" />}
          <span class="visually-hidden">Download </span>
          <bdi class="label">{name}</bdi>
          <small class="muted" aria-hidden="true">{size(Number(file.size))}</small>
        </button>
        {removable && <IconButton icon="close" label={`Remove ${name}`} onClick={remove} />}
      </div>
    </div>
  );
}
