import { toHex as hex } from "../src/bytes.ts";

export { hex };

const encoder = new TextEncoder();

/** Returns the id, in hexadecimal, of the operation that created an element. */
export const operationOf = (element: Uint8Array): string => hex(element.subarray(0, 32));

/** Returns the element that an operation's first mutation creates. */
export const firstElement = (op: Uint8Array): Uint8Array => Uint8Array.of(...op, 0);

export const utf8Length = (text: string): number => encoder.encode(text).length;

/** Returns the longest prefix of whole characters that has at most `most` bytes in UTF-8. */
export const clip = (text: string, most: number): string => text.slice(0, encoder.encodeInto(text, new Uint8Array(most)).read);
