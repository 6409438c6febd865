// Shows the content of a document's images, and adds the files that the user chooses, pastes or drops.
import type { Command, Editor, JSONContent } from "@tiptap/core";
import type { Node, Slice } from "@tiptap/pm/model";
import { Plugin, Selection } from "@tiptap/pm/state";
import type { NodeView } from "@tiptap/pm/view";
import { Denial } from "../../src/client.ts";
import { clip, hex } from "../bytes.ts";
import { loadPicture, pictureTypes } from "../pictures.ts";
import { explain, notice, report } from "../state.ts";
import type { EditorClient } from "./sync.ts";

/** The node's limit. */
const maxBytes = 8 << 20;

/** The node fetches 4 files at once, for all sections. Each lane is the last of its fetches. */
const lanes: Promise<unknown>[] = [Promise.resolve(), Promise.resolve()];

/** Resolves to nothing if the document has no such image, and rejects if it may still arrive. */
export async function fetchImage(client: EditorClient, document: Uint8Array, src: string): Promise<Uint8Array | undefined> {
  const fetching = (lanes.shift() as Promise<unknown>).then(() => client.read("fetch_image", { document, src }));
  lanes.push(fetching.catch(() => {}));
  try {
    const reply = await fetching;
    if (reply.reason === "unavailable") throw new Error(reply.why as string);
    return reply.data as Uint8Array | undefined;
  } catch (error) {
    if (error instanceof Denial && (error.code === "not-found" || error.code === "invalid")) return undefined;
    throw error;
  }
}

/** By address, a document in which this tab has shown an image. A copy of it gets its content from there. */
const homes = new Map<string, Uint8Array>();

const retryMs = 5000;

/** An image, or a box that says why it is not shown. It is fetched once it is on the screen. */
class ImageView implements NodeView {
  readonly dom = document.createElement("figure");
  private readonly observer = new IntersectionObserver((entries) => entries.some((entry) => entry.isIntersecting) && void this.load());
  private readonly src: string;
  private readonly alt: string;
  private url?: string;
  private ended = false;

  constructor(
    node: Node,
    private readonly fetch: (src: string) => Promise<Uint8Array | undefined>,
  ) {
    this.src = String(node.attrs.src);
    this.alt = String(node.attrs.alt || node.attrs.title || "");
    this.say("Loading the image…");
    this.observer.observe(this.dom);
  }

  private say(state: string): void {
    const box = Object.assign(document.createElement("div"), { className: "image-box", textContent: this.alt ? `${this.alt}: ${state}` : state });
    this.dom.replaceChildren(box);
  }

  private async load(): Promise<void> {
    this.observer.disconnect();
    let data;
    try {
      data = await this.fetch(this.src);
    } catch {
      this.say("Nobody who has this image is in reach yet.");
      setTimeout(() => this.ended || this.observer.observe(this.dom), retryMs);
      return;
    }
    if (!data) return this.say("This image is not stored with the document.");
    try {
      const image = await loadPicture(data);
      this.url = image.src;
      this.dom.replaceChildren(Object.assign(image, { alt: this.alt }));
    } catch (error) {
      this.say(`This image is not shown: ${explain(error)}.`);
    }
    if (this.ended) this.destroy();
  }

  ignoreMutation(): boolean {
    return true;
  }

  destroy(): void {
    this.ended = true;
    this.observer.disconnect();
    if (this.url) URL.revokeObjectURL(this.url);
  }
}

async function store(client: EditorClient, document: Uint8Array, data: Uint8Array): Promise<void> {
  try {
    await client.write("add_image", { document, data });
  } catch (error) {
    if (!(error instanceof Denial && error.code === "no-change")) throw error;
  }
}

/** Stores a file, and returns the block that shows it. */
async function storeFile(client: EditorClient, document: Uint8Array, file: File): Promise<JSONContent> {
  if (file.size > maxBytes) throw new Error(`it has more than ${maxBytes >> 20} MiB`);
  const data = new Uint8Array(await file.arrayBuffer());
  URL.revokeObjectURL((await loadPicture(data)).src);
  await store(client, document, data);
  const src = `sha256:${hex(new Uint8Array(await crypto.subtle.digest("SHA-256", data)))}`;
  return { type: "image", attrs: { src, alt: clip(file.name.replace(/\.\w+$/, ""), 2000) } };
}

/** Puts the caret into the text after a selected image, which the next key would replace. */
const leaveImage: Command = ({ tr }) => {
  tr.setSelection(Selection.findFrom(tr.selection.$to, 1, true) ?? tr.selection);
  return true;
};

/** Inserts files after the selection. */
async function insertFiles(editor: Editor, client: EditorClient, document: Uint8Array, files: File[]): Promise<void> {
  const blocks: JSONContent[] = [];
  for (const file of files) {
    try {
      blocks.push(await storeFile(client, document, file));
    } catch (error) {
      report(`add “${file.name}”`, error);
    }
  }
  if (blocks.length === 0 || editor.isDestroyed) return;
  const { doc, selection } = editor.state;
  const endsDocument = selection.to >= doc.content.size - 1;
  const content = endsDocument ? [...blocks, { type: "paragraph" }] : blocks;
  editor.chain().focus().insertContentAt(selection.to, content).command(leaveImage).run();
}

export function chooseImages(editor: Editor, client: EditorClient, id: Uint8Array): void {
  const input = Object.assign(document.createElement("input"), { type: "file", multiple: true, accept: pictureTypes.join() });
  input.onchange = () => void insertFiles(editor, client, id, [...(input.files ?? [])]);
  input.click();
}

export function imagePlugin(editor: Editor, client: EditorClient, id: Uint8Array): Plugin {
  /** The images that are being copied from other documents. */
  const copies = new Map<string, Promise<void>>();
  const fetch = async (src: string) => {
    await copies.get(src);
    const data = await fetchImage(client, id, src);
    if (data) homes.set(src, id);
    return data;
  };
  const copy = async (src: string, home: Uint8Array) => {
    const data = await fetchImage(client, home, src);
    if (data) await store(client, id, data);
  };
  const copyImages = (slice: Slice) => {
    slice.content.descendants((node) => {
      const src = String(node.attrs.src);
      const home = homes.get(src);
      if (home && hex(home) !== hex(id)) copies.set(src, copy(src, home).catch((error) => report("copy the image", error)));
    });
  };
  return new Plugin({
    props: {
      nodeViews: { image: (node) => new ImageView(node, fetch) },
      handlePaste(_view, { clipboardData }, slice) {
        const files = [...(clipboardData?.files ?? [])];
        // Office programs add a picture of the text that they copy.
        if (files.length > 0 && slice.content.textBetween(0, slice.content.size).trim() === "") {
          notice.update(() => undefined); // a copied picture also comes as HTML, which has lost nothing
          void insertFiles(editor, client, id, files);
          return true;
        }
        copyImages(slice);
        return false;
      },
      handleDrop(view, event, _slice, moved) {
        const files = [...(event.dataTransfer?.files ?? [])];
        if (moved || files.length === 0) return false;
        const place = view.posAtCoords({ left: event.clientX, top: event.clientY });
        if (place) editor.commands.setTextSelection(place.pos);
        void insertFiles(editor, client, id, files);
        return true;
      },
    },
  });
}
