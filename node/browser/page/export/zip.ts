// A ZIP file that is written as its entries arrive. fflate's streams put an entry's size after its data, which readers of streams
// refuse, and its zipSync needs the whole file in one buffer. So zipSync writes each entry, and this joins them.
import { zipSync } from "fflate";

/** Unless an entry comes from Unix, unzip reads its name in a code page of MS-DOS. */
const regularUnixFile = { os: 3, attrs: 0o100644 << 16 };

/** The length of the record that ends a ZIP file, and the offsets of its fields. */
const end = { length: 22, entriesOnDisk: 8, entries: 10, directorySize: 12, directoryStart: 16 };

/** The offset of the field of a directory record that says where its entry begins. */
const entryStart = 42;

const fieldsOf = (bytes: Uint8Array) => new DataView(bytes.buffer, bytes.byteOffset, bytes.length);

/** The limits of a ZIP file without the extension ZIP64. */
const maxBytes = 2 ** 32 - 2;
const maxEntries = 2 ** 16 - 2;

export class ZipWriter {
  private readonly entries: Uint8Array[] = [];
  private readonly directory: Uint8Array[] = [];
  /** The length of all entries. */
  bytes = 0;

  get count(): number {
    return this.entries.length;
  }

  add(path: string, data: Uint8Array, { compress }: { compress: boolean }): void {
    const single = zipSync({ [path]: data }, { ...regularUnixFile, level: compress ? 6 : 0 });
    const length = fieldsOf(single.subarray(-end.length)).getUint32(end.directoryStart, true);
    if (this.bytes + length > maxBytes || this.count >= maxEntries) throw new Error("the archive is full");
    const record = single.subarray(length, -end.length);
    fieldsOf(record).setUint32(entryStart, this.bytes, true);
    this.entries.push(single.subarray(0, length));
    this.directory.push(record);
    this.bytes += length;
  }

  /** Returns the bytes of the file. */
  finish(): Blob {
    const record = zipSync({});
    const fields = fieldsOf(record);
    fields.setUint16(end.entriesOnDisk, this.count, true);
    fields.setUint16(end.entries, this.count, true);
    fields.setUint32(end.directorySize, this.directory.reduce((sum, { length }) => sum + length, 0), true);
    fields.setUint32(end.directoryStart, this.bytes, true);
    return new Blob([...this.entries, ...this.directory, record] as BlobPart[]);
  }
}
