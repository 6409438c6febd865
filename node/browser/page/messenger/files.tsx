import { useState } from "preact/hooks";
import { clip, hex } from "../bytes.ts";
import { readFileLimits, saveAs } from "../files.ts";
import { Icon } from "../icons.tsx";
import { useLoaded } from "../read.ts";
import { report, Shared, useSpace, useWrite } from "../state.ts";
import { useDeletion } from "../trash/deletion.tsx";
import { count, Empty, IconButton, maxTitle, size } from "../widgets.tsx";
import { useDeviceRequest } from "./devices.tsx";
import type { RoomFile, RoomView } from "./views.ts";

/** The files that this tab has asked its node to keep. The views count copies, but do not name their devices. */
const kept = new Shared<string[]>([]);

export function Files({ room }: { room: RoomView }) {
  const { client, canWrite } = useSpace();
  const onDevice = useDeviceRequest();
  const limits = useLoaded("limits", () => readFileLimits(client));
  const offer = async (input: HTMLInputElement) => {
    const files = [...(input.files ?? [])];
    input.value = "";
    const maxFileBytes = (limits ?? (await readFileLimits(client))).roomFile;
    for (const file of files) {
      const action = `share ${file.name}`;
      if (file.size === 0) report(action, "it is empty");
      else if (file.size > maxFileBytes) report(action, `it has ${size(file.size)}, and the limit is ${size(maxFileBytes)}`);
      else await onDevice(action, async () => client.write("offer_file", { room: room.room, name: clip(file.name, maxTitle), data: new Uint8Array(await file.arrayBuffer()) }));
    }
  };
  return (
    <div class="room-part">
      {canWrite && room.member && (
        <label class="room-upload">
          <Icon name="clip" />
          Share a file
          {limits && <span class="muted">up to {size(limits.roomFile)}</span>}
          <input type="file" class="visually-hidden" multiple onChange={(e) => void offer(e.currentTarget)} />
        </label>
      )}
      <ul class="rows" aria-label="Files">
        {room.files.toReversed().map((file) => (
          <FileRow key={hex(file.file)} file={file} member={room.member} />
        ))}
      </ul>
      {room.files.length === 0 && (
        <Empty icon="clip" title="No files yet">
          Files travel encrypted, and only those who can read this room get them.
        </Empty>
      )}
    </div>
  );
}

function FileRow({ file: { file, name, author, size: bytes, holders }, member }: { file: RoomFile; member: boolean }) {
  const { client, canWrite, isAdmin, isMe, nameOf } = useSpace();
  const write = useWrite();
  const discard = useDeletion();
  const onDevice = useDeviceRequest();
  const [fetching, setFetching] = useState(false);
  const isKept = kept.use().includes(hex(file));

  const fetchFile = async () => {
    if (fetching) return undefined;
    setFetching(true);
    const reply = await onDevice(`fetch ${name}`, () => client.read("fetch_file", { file }));
    setFetching(false);
    if (reply?.state === "failed") report(`fetch ${name}`, reply.why);
    return reply?.state === "done" ? (reply.data as Uint8Array) : undefined;
  };
  const download = async () => {
    const data = await fetchFile();
    if (data) saveAs(name, data);
  };
  const keep = async () => {
    if ((await fetchFile()) && (await write(`keep ${name}`, "keep_file", { file }))) kept.update((all) => [...all, hex(file)]);
  };
  const withdraw = () => void discard({ noun: "file", element: file, request: ["withdraw_file", "file"] });
  return (
    <li>
      <div>
        <strong>{name}</strong>
        <p class="muted">{fetching ? "Fetching…" : `${size(bytes)} · from ${nameOf(author)} · kept on ${count(holders, "device")}`}</p>
      </div>
      {canWrite && member && !isMe(author) && !isKept && (
        <button type="button" aria-label={`Keep ${name}`} title="Keep a copy in this browser, from which others can fetch it" onClick={() => void keep()}>
          Keep
        </button>
      )}
      {canWrite && <IconButton icon="download" label={`Download ${name}`} onClick={() => void download()} />}
      {canWrite && (isAdmin || isMe(author)) && <IconButton icon="trash" label={`Withdraw ${name}`} onClick={withdraw} />}
    </li>
  );
}
