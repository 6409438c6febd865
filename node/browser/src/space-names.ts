// Anyone can give a space any name, so the page adds to equal ones what tells them apart.

import { fromBase64, toHex } from "./bytes.ts";
import type { StoredSpace } from "./profile.ts";

/** In the order in which they help a user. */
const traits: ((space: StoredSpace) => string)[] = [
  ({ servers }) => new URL(servers[0].url).host,
  ({ admission }) => admission.kind ?? "main space",
  ({ admission }) => `#${toHex(fromBase64(admission.space)).slice(0, 6)}`,
];

/** Case, spaces and invisible characters tell no rows apart. */
const fold = (name: string) => name.normalize("NFKC").toLowerCase().replace(/[\p{Z}\p{C}\p{Default_Ignorable_Code_Point}]/gu, "");

/** Returns a name for each space. */
export function distinctNames(spaces: StoredSpace[]): string[] {
  let names = spaces.map(({ admission }) => admission.name);
  for (const traitOf of traits) {
    const folded = names.map(fold);
    names = spaces.map((space, i) => {
      const helps = spaces.some((other, j) => folded[j] === folded[i] && traitOf(other) !== traitOf(space));
      return helps ? `${names[i]} (${traitOf(space)})` : names[i];
    });
  }
  return names;
}
