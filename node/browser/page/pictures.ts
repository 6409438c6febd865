// Decides which of the users' files are safe to show as pictures.

/** The formats that cannot hold scripts or refer to other files, by the start of a file read as Latin-1. */
const signatures: [type: string, start: RegExp][] = [
  ["image/png", /^\x89PNG\r\n/],
  ["image/jpeg", /^\xff\xd8\xff/],
  ["image/gif", /^GIF8[79]a/],
  ["image/webp", /^RIFF.{4}WEBP/s],
];

/** A small file can claim a picture that takes gigabytes to decode. */
const maxPixels = 50_000_000;

/** Returns the media type of a file that is safe to show. */
export function pictureTypeOf(data: Uint8Array): string | undefined {
  const start = String.fromCharCode(...data.subarray(0, 12));
  return signatures.find(([, signature]) => signature.test(start))?.[0];
}

/** Returns an element with an object URL. A file's name and declared type are its author's claims, so only its bytes count. */
export async function loadPicture(data: Uint8Array): Promise<HTMLImageElement> {
  const type = pictureTypeOf(data);
  if (type === undefined) throw new Error("it is no PNG, JPEG, GIF or WebP file");
  const image = new Image();
  image.src = URL.createObjectURL(new Blob([data as Uint8Array<ArrayBuffer>], { type }));
  await new Promise((settled) => (image.onload = image.onerror = settled));
  const pixels = image.naturalWidth * image.naturalHeight;
  if (pixels > 0 && pixels <= maxPixels) return image;
  URL.revokeObjectURL(image.src);
  throw new Error(pixels === 0 ? "its file is damaged" : `it has more than ${maxPixels / 1e6} million pixels`);
}

export const pictureTypes = signatures.map(([type]) => type);
