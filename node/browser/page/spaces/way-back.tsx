// The way back from a link that has led out of a space, and into none that opens.
import { formatAddress, parseAddress, staysIn } from "../../src/address.ts";
import type { Client } from "../../src/client.ts";
import { useLoaded } from "../read.ts";

/** The key in sessionStorage of the address at which this tab last left a space. A switch loads the page again. */
const leftAtKey = "lgos-left-at";

export function noteDepartures(space: string): void {
  addEventListener("hashchange", ({ oldURL, newURL }) => {
    const [from, to] = [oldURL, newURL].map((url) => new URL(url).hash);
    if (staysIn(space, from) && !staysIn(space, to)) sessionStorage.setItem(leftAtKey, formatAddress({ ...parseAddress(from), space }));
  });
}

const leftAt = () => parseAddress(sessionStorage.getItem(leftAtKey) ?? "");

/** Goes to where this tab has left a space, or else to its start. */
export function returnTo(space: string): void {
  const left = leftAt();
  location.replace(formatAddress(left.space === space ? left : { space, route: "" }));
}

/** Leads from a space that does not open to the one from which the user has come, or else to another that does. */
export function WayBack({ client }: { client: Client }) {
  const spaces = useLoaded(client.spaceID, () => client.account.spaces()) ?? [];
  const others = spaces.filter(({ id, ending }) => id !== client.spaceID && ending !== "removed");
  const origin = others.find(({ id }) => id === leftAt().space);
  const space = origin ?? others.find(({ ending }) => !ending);
  if (!space) return null;
  return (
    <button class="primary" onClick={() => returnTo(space.id)}>
      {origin ? "Back to" : "Go to"} {space.name}
    </button>
  );
}
