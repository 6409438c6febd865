// The bodies of requests and replies, in CBOR.

import { decode, encode, type TagDecoder } from "cborg";
import { type Bytes, toHex } from "./bytes.ts";
import type { Fields, Value } from "./client.ts";

/** Leaves out the fields that are undefined. */
export const encodeFields = (fields: Fields): Bytes => encode(fields, { ignoreUndefinedProperties: true });

// A view may hold any CBOR that another user stored. A tagged value reads as its content.
const tags = new Proxy<Record<number, TagDecoder>>({}, { get: (): TagDecoder => (content) => content() });

/** Keys that are bytes read as hexadecimal, and other keys as text. A body that is not a map is the field `value`. */
export function decodeFields(body: Bytes): Fields {
  const decoded: unknown = decode(body, { useMaps: true, coerceUndefinedToNull: true, tags });
  return decoded instanceof Map ? (toValue(decoded) as Fields) : { value: toValue(decoded) };
}

function toValue(decoded: unknown): Value {
  if (Array.isArray(decoded)) return decoded.map(toValue);
  if (!(decoded instanceof Map)) return decoded as Value;
  const name = (key: unknown) => (key instanceof Uint8Array ? toHex(key) : String(key));
  return Object.fromEntries(Array.from(decoded, ([key, value]) => [name(key), toValue(value)]));
}
