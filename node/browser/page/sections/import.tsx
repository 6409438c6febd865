import { useState } from "preact/hooks";
import type { Client } from "../../src/client.ts";
import { clip } from "../bytes.ts";
import { Icon } from "../icons.tsx";
import { explain, routeTo, Shared, useSpace } from "../state.ts";
import { Empty, maxTitle, Sheet } from "../widgets.tsx";

/** The parsers' limit. A larger file is not even read. */
const maxBytes = 32 << 20;

/** The last reply to `ingest_file`, or the wait for it. */
type Outcome =
  | { state: "waiting" | "running" }
  | { state: "done"; document: Uint8Array; format: string; notes: string[] }
  | { state: "refused" | "failed"; why: string; ops?: Uint8Array[] };

const imports = new Shared<{ file: File; outcome: Outcome }[]>([]);

/** Files go one at a time, since a parser takes up to 640 MiB. */
let queue = Promise.resolve();

function enqueue(client: Client, file: File): void {
  const note = (outcome: Outcome) => imports.update((all) => all.map((entry) => (entry.file === file ? { file, outcome } : entry)));
  imports.update((all) => [{ file, outcome: { state: "waiting" } }, ...all]);
  queue = queue.then(async () => {
    if (file.size > maxBytes) return note({ state: "refused", why: "the file is larger than 32 MiB" });
    note({ state: "running" });
    try {
      const name = clip(file.name.replace(/(?<=.)\.\w+$/, ""), maxTitle);
      note((await client.read("ingest_file", { file: new Uint8Array(await file.arrayBuffer()), name })) as Outcome);
    } catch (error) {
      note({ state: "failed", why: explain(error) });
    }
  });
}

export function Import() {
  const { client, role, canWrite, asReader } = useSpace();
  const entries = imports.use();
  const [over, setOver] = useState(false);
  const add = (files?: FileList | null) => [...(files ?? [])].forEach((file) => enqueue(client, file));
  return (
    <Sheet title="Import" about="Turn a file into a document that everyone here can edit. The file is read in this browser.">
      {canWrite ? (
        <label
          class={`dropzone${over ? " target" : ""}`}
          onDragOver={(event) => {
            event.preventDefault();
            setOver(true);
          }}
          onDragLeave={() => setOver(false)}
          onDrop={(event) => {
            event.preventDefault();
            setOver(false);
            add(event.dataTransfer?.files);
          }}
        >
          <Icon name="import" />
          <strong>Drop files here, or choose them</strong>
          <span class="muted">HTML, DOCX or PDF, up to 32 MiB each</span>
          <input
            class="visually-hidden"
            type="file"
            multiple
            accept=".html,.htm,.docx,.pdf"
            aria-label="Files to import"
            onChange={({ currentTarget: input }) => {
              add(input.files);
              input.value = "";
            }}
          />
        </label>
      ) : (
        <Empty icon="import" title={`${asReader} you cannot import files`}>
          {role === "guest" && "Ask an admin to make you a member."}
        </Empty>
      )}
      <ul class="rows" aria-label="Imports" aria-live="polite">
        {entries.map(({ file, outcome }, i) => (
          <li key={entries.length - i} data-state={outcome.state}>
            {outcome.state === "running" ? <div class="spinner" /> : <Icon name="documents" />}
            <div>
              <strong>{file.name}</strong>
              <Result outcome={outcome} />
            </div>
            {outcome.state === "done" && <a href={routeTo("documents", outcome.document)}>Open</a>}
          </li>
        ))}
      </ul>
    </Sheet>
  );
}

function Result({ outcome }: { outcome: Outcome }) {
  switch (outcome.state) {
    case "waiting":
      return <p class="muted">Waiting</p>;
    case "running":
      return <p class="muted">Reading the file. Keep this tab open.</p>;
    case "done":
      return <p class="muted">{[`Imported from ${outcome.format.toUpperCase()}`, ...outcome.notes].join(" · ")}</p>;
    default:
      return <p class="error">{`${outcome.ops?.length ? "Only the start was imported" : "Not imported"}: ${outcome.why}`}</p>;
  }
}
