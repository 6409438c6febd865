// The size of the files that the node takes, and saving a file.
import type { Client } from "../src/client.ts";

export interface FileLimits {
  attachment: number;
  roomFile: number;
}

/** A node whose server has set no limit states none. */
export async function readFileLimits(client: Client): Promise<FileLimits> {
  const { max_attachment = 8 << 20, max_room_file = 2_000_000 } = await client.read("view_storage");
  return { attachment: Number(max_attachment), roomFile: Number(max_room_file) };
}

/** Under the type that its author claims, a file could run as a page of this origin. */
export function saveAs(name: string, ...parts: (Uint8Array | Blob | string)[]): void {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(new Blob(parts as BlobPart[], { type: "application/octet-stream" }));
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
}
