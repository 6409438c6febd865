// The files of drafts, and their way into messages. They are stored until the node has them, so a reload resumes it.
import { type Accepted, type Client, Denial } from "../../src/client.ts";
import type { UnsentFile } from "../../src/drafts.ts";
import { clip, hex } from "../bytes.ts";
import { warnOfLeaving } from "../drafts.ts";
import { report, Shared } from "../state.ts";
import type { MessageView } from "./views.ts";

export const unsentFiles = new Shared<UnsentFile[]>([]);

// The node's limits, in bytes.
const maxName = 256;
const maxMediaType = 255;

export const nameOf = (file: File): string => clip(file.name, maxName) || "file";

let serial = 0;

export const newUnsent = (place: string, file: File): UnsentFile => ({ id: `${Date.now()} ${String(serial++).padStart(6, "0")}`, place, file });

/** Adds or replaces some files, and removes others. If they cannot be stored, the browser asks before it leaves the page. */
export async function changeUnsent(client: Client, put: UnsentFile[], removed: UnsentFile[] = []): Promise<void> {
  const changed = new Set([...put, ...removed].map(({ id }) => id));
  unsentFiles.update((all) => [...all.filter(({ id }) => !changed.has(id)), ...put].sort((a, b) => (a.id < b.id ? -1 : 1)));
  for (const { id } of put) warnOfLeaving(id, true);
  const stored = await client.drafts.changeFiles(put, removed).then(() => true, () => false);
  for (const { id } of stored ? [...put, ...removed] : removed) warnOfLeaving(id, false);
}

/** A file that cannot be attached returns to its draft. If the node has stopped, the next boot tries again. */
async function attach(client: Client, unsent: UnsentFile): Promise<Accepted | undefined> {
  const { file, message } = unsent;
  const type = /^.+\/.+$/.test(file.type) && file.type.length <= maxMediaType ? file.type : "application/octet-stream";
  try {
    const data = new Uint8Array(await file.arrayBuffer());
    const accepted = await client.write("add_attachment", { message, name: nameOf(file), media_type: type, data });
    await changeUnsent(client, [], [unsent]);
    return accepted;
  } catch (error) {
    if (error instanceof Denial && error.code === "interrupted") return undefined;
    report(`attach ${nameOf(file)}`, error);
    await changeUnsent(client, [{ ...unsent, message: undefined }]);
    return undefined;
  }
}

/** Attaches files to a message, and returns the writes that were accepted. */
export async function attachAll(client: Client, message: Uint8Array, files: UnsentFile[]): Promise<Accepted[]> {
  const bound = files.map((unsent) => ({ ...unsent, message }));
  await changeUnsent(client, bound);
  const writes = [];
  for (const unsent of bound) writes.push(await attach(client, unsent));
  return writes.filter((accepted) => accepted !== undefined);
}

async function isAttached(client: Client, { message, file }: UnsentFile): Promise<boolean> {
  const view = (await client.read("view_message", { message })) as unknown as MessageView;
  const hash = hex(new Uint8Array(await crypto.subtle.digest("SHA-256", await file.arrayBuffer())));
  return view.found && view.messages[0].attachments.some((other) => other.name === nameOf(file) && hex(other.hash) === hash);
}

/** Loads the stored files, and attaches those that their messages still lack. */
export async function resumeAttaching(client: Client): Promise<void> {
  const stored = await client.drafts.files().catch(() => []); // then none could be stored either
  unsentFiles.update((known) => [...stored.filter(({ id }) => !known.some((other) => other.id === id)), ...known]);
  for (const unsent of unsentFiles.get().filter(({ message }) => message)) {
    if (await isAttached(client, unsent).catch(() => false)) await changeUnsent(client, [], [unsent]);
    else await attach(client, unsent);
  }
}
