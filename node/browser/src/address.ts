// The addresses of the page's screens: `#/SPACE/ROUTE`, with the space's id in hexadecimal. Those of earlier releases are
// `#/ROUTE`, and mean the tab's space.

import { fromBase64, fromHex, toBase64, toHex } from "./bytes.ts";
import { isLink } from "./link.ts";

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

/** Fewer digits of an element's id could be a word. */
const partOfElement = /^[0-9a-f]{8,65}$/i;

/** Reports whether a fragment ends within the id of its space, or before the end of its element's. */
export function isCutOff(fragment: string): boolean {
  const { space, route } = parseAddress(fragment);
  const [section, ...elements] = route.split("/");
  if (!space && /^[0-9a-f]+$/i.test(section)) return true;
  if (section !== "" && "open".startsWith(section)) return (elements.at(0) ?? "").length < 66;
  return elements.some((element) => partOfElement.test(element));
}

/** Reports whether a tab that shows a space can show a fragment in it. */
export function staysIn(space: string, fragment: string): boolean {
  return !isLink(fragment) && !isCutOff(fragment) && (parseAddress(fragment).space ?? space) === space;
}

export const formatAddress = ({ space, route }: Address): string => ["#", space && toHex(fromBase64(space)), route].filter(Boolean).join("/");
