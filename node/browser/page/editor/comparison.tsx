// Shows how two lines of a document differ.
import { useEffect, useRef, useState } from "preact/hooks";
import type { Client } from "../../src/client.ts";
import { hex } from "../bytes.ts";
import { useSpace } from "../state.ts";
import { count } from "../widgets.tsx";
import { difference } from "./difference.ts";
import type { Change } from "./views.ts";
import { type Compared, useFollowing, usePart, useWorkspace } from "./workspace.ts";

const changeWords = { added: "Added", removed: "Removed", edited: "Edited", formatted: "Formatted", moved: "Moved" };
const typeWords: Record<string, string | undefined> = { image: "Image", horizontalRule: "Divider", tableRow: "Table row" };

/** Keeps the ends of a text, as far as a change is next to them. */
function abridged(text: string, context: number, first: boolean, last: boolean): string {
  const chars = [...text];
  if (chars.length <= 2 * context) return text;
  return `${first ? "" : chars.slice(0, context).join("")}…${last ? "" : chars.slice(-context).join("")}`;
}

/** A block's text, with what was removed and added. `context` limits the characters around those. */
export function Difference({ change: { type, change, before, after }, context = Infinity }: { change: Change; context?: number }) {
  const name = before + after === "" ? `[${typeWords[type] ?? "Empty line"}]` : undefined;
  const pieces = name ? difference(change === "added" ? "" : name, change === "removed" ? "" : name) : difference(before, after);
  return (
    <p class={`difference of-${type}`}>
      {pieces.map(({ kind, text }, i) => {
        if (kind === "same") return abridged(text, context, i === 0 && pieces.length > 1, i === pieces.length - 1);
        return kind === "added" ? <ins key={i}>{text}</ins> : <del key={i}>{text}</del>;
      })}
    </p>
  );
}

export async function readChanges(client: Client, document: Uint8Array, { from, to }: Compared): Promise<Change[]> {
  return ((await client.read("compare_versions", { document, from, to })).changes ?? []) as unknown as Change[];
}

interface Listed {
  block: Uint8Array;
  type: string;
  text: string;
}

/** A change, or a run of blocks with text that are the same in both lines. */
type Row = Change | Listed[];

/** Returns the rows in reading order. A removed block follows the one that it followed. */
async function readRows(client: Client, document: Uint8Array, lines: Compared): Promise<Row[]> {
  const blocksOf = async (line?: Uint8Array) => ((await client.read("view_document", { document, as_of: line, limit: 1 })).blocks ?? []) as unknown as Listed[];
  const [changes, before, after] = await Promise.all([readChanges(client, document, lines), blocksOf(lines.from), blocksOf(lines.to)]);
  const changeOf = new Map(changes.map((change) => [hex(change.block), change]));
  const kept = new Set(after.map(({ block }) => hex(block)));
  const removed = new Map<string, Change[]>([["", []]]);
  let previous = "";
  for (const key of before.map(({ block }) => hex(block))) {
    const change = changeOf.get(key);
    if (change?.change === "removed") removed.get(previous)?.push(change);
    if (!kept.has(key)) continue;
    previous = key;
    removed.set(key, []);
  }
  const rows: Row[] = [...(removed.get("") ?? [])];
  for (const listed of after) {
    const key = hex(listed.block);
    const change = changeOf.get(key);
    const last = rows.at(-1);
    if (change) rows.push(change);
    else if (listed.text !== "" && Array.isArray(last)) last.push(listed);
    else if (listed.text !== "") rows.push([listed]);
    for (const gone of removed.get(key) ?? []) rows.push(gone);
  }
  return rows;
}

function Unchanged({ blocks }: { blocks: Listed[] }) {
  const [unfolded, setUnfolded] = useState(false);
  const show = ({ block, type, text }: Listed) => (
    <p key={hex(block)} class={`difference of-${type}`}>
      {text}
    </p>
  );
  if (blocks.length <= 3) return <div class="unchanged">{blocks.map(show)}</div>;
  return (
    <div class="unchanged">
      {show(blocks[0])}
      <button class="quiet" aria-expanded={unfolded} onClick={() => setUnfolded(!unfolded)}>
        {unfolded ? "Hide" : "Show"} {count(blocks.length - 2, "unchanged block")}
      </button>
      {blocks.slice(unfolded ? 1 : -1).map(show)}
    </div>
  );
}

function LineChoice({ label, line, choose }: { label: string; line?: Uint8Array; choose: (line?: Uint8Array) => void }) {
  const groups = {
    Versions: usePart("versions").map(({ version, title }) => ({ id: version, title })),
    Branches: usePart("branches").map(({ branch, title }) => ({ id: branch, title })),
  };
  const lineOf = (value: string) => Object.values(groups).flat().find(({ id }) => hex(id) === value)?.id;
  return (
    <select aria-label={label} value={line ? hex(line) : ""} onChange={(event) => choose(lineOf(event.currentTarget.value))}>
      <option value="">The present text</option>
      {Object.entries(groups).map(([name, lines]) => lines.length > 0 && (
        <optgroup key={name} label={name}>
          {lines.toReversed().map(({ id, title }) => (
            <option key={hex(id)} value={hex(id)}>
              {title}
            </option>
          ))}
        </optgroup>
      ))}
    </select>
  );
}

export function Comparison({ lines }: { lines: Compared }) {
  const { client } = useSpace();
  const { document, session, compare } = useWorkspace();
  const read = useFollowing("compare these", async () => ({ lines, rows: await readRows(client, document, lines) }), [lines]);
  const rows = read?.lines === lines ? read.rows : undefined;
  const changed = rows?.filter((row) => !Array.isArray(row)).length;
  const region = useRef<HTMLElement>(null);
  useEffect(() => region.current?.focus(), []);
  const close = () => {
    compare();
    session.editor.commands.focus();
  };
  return (
    <section class="comparison" aria-label="Comparison" tabIndex={-1} ref={region}>
      <header>
        <LineChoice label="Compare from" line={lines.from} choose={(from) => compare({ ...lines, from })} />
        <span aria-hidden="true">→</span>
        <LineChoice label="Compare to" line={lines.to} choose={(to) => compare({ ...lines, to })} />
        <button onClick={close}>Done</button>
      </header>
      <div tabIndex={0}>
        <p class="muted" role="status">
          {changed === undefined ? "Comparing…" : changed === 0 ? "They are the same." : `${count(changed, "block")} changed`}
        </p>
        {rows?.map((row) =>
          Array.isArray(row) ? (
            <Unchanged key={hex(row[0].block)} blocks={row} />
          ) : (
            <div key={hex(row.block)} class={`changed ${row.change}`}>
              <small>{changeWords[row.change]}</small>
              <Difference change={row} />
            </div>
          ),
        )}
      </div>
    </section>
  );
}
