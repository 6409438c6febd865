// A ZIP file that is written as its parts arrive.
import { Zip, ZipDeflate, ZipPassThrough } from "fflate";
import { explain } from "../state.ts";
import type { Content, Images } from "./content.ts";
import { fileName } from "./document.ts";
import { toHTML } from "./html.ts";
import { toMarkdown } from "./markdown.ts";

/** The limits of a ZIP file without the extension ZIP64, less room for its directory. */
const maxBytes = 4e9;
const maxFiles = 65_000;

export class Archive {
  /** What could not be included, and why. */
  readonly missing: string[] = [];
  private readonly parts: Uint8Array[] = [];
  private readonly paths = new Set<string>();
  private bytes = 0;
  private files = 0;
  private readonly zip = new Zip((error, part) => {
    if (error) throw error;
    this.parts.push(part);
    this.bytes += part.length;
  });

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
    if (this.bytes + data.length > maxBytes || this.files >= maxFiles) throw new Error("the archive is full");
    this.add(new ZipPassThrough(path), data);
  }

  /** Adds PATH.html and PATH.md. */
  addPage(path: string, title: string, blocks: Content[], images: Images = new Map()): void {
    const encoder = new TextEncoder();
    this.add(new ZipDeflate(`${path}.html`), encoder.encode(toHTML(title, blocks, images)));
    this.add(new ZipDeflate(`${path}.md`), encoder.encode(toMarkdown(blocks, images)));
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
  finish(): Uint8Array[] {
    this.zip.end();
    return this.parts;
  }

  private add(entry: ZipDeflate | ZipPassThrough, data: Uint8Array): void {
    this.files++;
    this.zip.add(entry);
    entry.push(data, true);
  }
}
