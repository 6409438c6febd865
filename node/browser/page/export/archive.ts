// The pages and files of a space's export.
import { explain } from "../state.ts";
import type { Content, Images } from "./content.ts";
import { fileName } from "./document.ts";
import { toHTML } from "./html.ts";
import { toMarkdown } from "./markdown.ts";
import { ZipWriter } from "./zip.ts";

/** The limits of a ZIP file, less room for the pages. */
const maxBytes = 4e9;
const maxFiles = 65_000;

export class Archive {
  /** What could not be included, and why. */
  readonly missing: string[] = [];
  private readonly paths = new Set<string>();
  private readonly zip = new ZipWriter();

  /** Returns a path in a folder that no other has, also where letter case and the form of accents do not count. */
  reserve(folder: string, title: string): string {
    const [, stem, ending = ""] = /^(.*?)(\.\w{1,10})?$/s.exec(fileName(title)) ?? [];
    for (let n = 1; ; n++) {
      const path = `${folder}/${stem}${n > 1 ? ` (${n})` : ""}${ending}`;
      const key = path.normalize().toLowerCase();
      if (this.paths.has(key)) continue;
      this.paths.add(key);
      return path;
    }
  }

  addFile(path: string, data: Uint8Array): void {
    if (this.zip.bytes + data.length > maxBytes || this.zip.count >= maxFiles) throw new Error("the archive is full");
    this.zip.add(path, data, { compress: false });
  }

  /** Adds PATH.html and PATH.md. */
  addPage(path: string, title: string, blocks: Content[], images: Images = new Map()): void {
    const encoder = new TextEncoder();
    this.zip.add(`${path}.html`, encoder.encode(toHTML(title, blocks, images)), { compress: true });
    this.zip.add(`${path}.md`, encoder.encode(toMarkdown(blocks, images)), { compress: true });
  }

  /** Returns the result of some work, or nothing after noting what is missing. */
  async attempt<T>(what: string, work: () => Promise<T>): Promise<T | undefined> {
    try {
      return await work();
    } catch (error) {
      this.missing.push(`${what}: ${explain(error)}`);
      return undefined;
    }
  }

  /** Returns the bytes of the file. */
  finish(): Blob {
    return this.zip.finish();
  }
}
