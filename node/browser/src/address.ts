// The addresses of the page's screens: `#/SPACE/ROUTE`, with the space's id in hexadecimal. Those of earlier releases are
// `#/ROUTE`, and mean the tab's space.

import { fromBase64, fromHex, toBase64, toHex } from "./bytes.ts";

export interface Address {
  /** In base64, as the profile has it. */
  space?: string;
  /** A section, an element and something within that, between slashes. */
  route: string;
}

/** Reads a fragment, which begins with "#". */
export function parseAddress(fragment: string): Address {
  const [, first = "", ...rest] = fragment.split("/");
  if (/^[0-9a-f]{64}$/i.test(first)) return { space: toBase64(fromHex(first)), route: rest.join("/") };
  return { route: [first, ...rest].join("/") };
}

export const formatAddress = ({ space, route }: Address): string => ["#", space && toHex(fromBase64(space)), route].filter(Boolean).join("/");
