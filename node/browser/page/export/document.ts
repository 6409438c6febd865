// Saves one document as a file that holds its images.
import type { Client } from "../../src/client.ts";
import { clip } from "../bytes.ts";
import { fetchImage } from "../editor/images.ts";
import { saveAs } from "../files.ts";
import { pictureTypeOf } from "../pictures.ts";
import { tell } from "../state.ts";
import { count } from "../widgets.tsx";
import { type Content, heading, imagesIn } from "./content.ts";
import { toHTML } from "./html.ts";
import { toMarkdown } from "./markdown.ts";

const maxNameBytes = 120;

/** Returns a name that every file system takes, and that names no folder. */
export function fileName(title: string): string {
  const safe = title.replace(/[\p{Cc}\p{Bidi_Control}<>:"/\\|?*]/gu, "_").replace(/^[. ]+|[. ]+$/g, "");
  const [, stem, ending = ""] = /^(.*?)(\.\w{1,10})?$/s.exec(safe) ?? [];
  const name = clip(stem, maxNameBytes).trimEnd() + ending;
  return /^(con|prn|aux|nul|com\d|lpt\d)(\.|$)/i.test(name) ? `_${name}` : name || "Untitled";
}

export interface Picture {
  data: Uint8Array;
  type: string;
}

/** Returns the images of some blocks by their `src`, with nothing for those that cannot be had. */
export async function fetchPictures(client: Client, document: Uint8Array, blocks: Content[]): Promise<Map<string, Picture | undefined>> {
  const pictures = new Map<string, Picture | undefined>();
  for (const src of new Set(imagesIn(blocks).map(({ attrs }) => String(attrs?.src)))) {
    const data = await fetchImage(client, document, src).catch(() => undefined);
    const type = data && pictureTypeOf(data);
    pictures.set(src, data && type ? { data, type } : undefined);
  }
  return pictures;
}

function dataURL({ data, type }: Picture): Promise<string> {
  return new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve(reader.result as string);
    reader.onerror = () => reject(reader.error ?? new Error("an image cannot be read"));
    reader.readAsDataURL(new Blob([data as BlobPart], { type }));
  });
}

export async function saveDocument(client: Client, document: Uint8Array, content: Content[], format: "md" | "html"): Promise<void> {
  const title = (await client.read("view_document", { document, limit: 1 })).title as string;
  const pictures = await fetchPictures(client, document, content);
  const images = new Map<string, string>();
  for (const [src, picture] of pictures) {
    if (picture) images.set(src, await dataURL(picture));
  }
  const blocks = [heading(1, title), ...content];
  saveAs(`${fileName(title)}.${format}`, format === "md" ? toMarkdown(blocks, images) : toHTML(title, blocks, images));
  if (images.size < pictures.size) tell(`The file lacks ${count(pictures.size - images.size, "image")} that this browser could not get.`);
}
