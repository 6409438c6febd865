// A link into a closed space holds no title, and the tab's node cannot look there. So the profile notes the titles of the
// elements whose links the user has copied or followed.
import type { Client } from "../../src/client.ts";
import { type NotedElement, updateNotes } from "../../src/notes.ts";
import { hex } from "../bytes.ts";
import { titleOf } from "../elements.tsx";
import type { Summary } from "../views.ts";

const maxElements = 64;

/** The title is empty while the element has not arrived. */
export async function readNoted(client: Client, element: Uint8Array): Promise<NotedElement> {
  const summary = (await client.read("view_links", { element })) as unknown as Summary;
  const isKnown = summary.state === "live" || summary.state === "deleted";
  return { element: hex(element), title: isKnown ? titleOf(summary) : "", live: summary.state === "live" };
}

/** If it fails, links to the element show only their space. */
export async function noteElement(client: Client, element: Uint8Array): Promise<void> {
  try {
    const noted = await readNoted(client, element);
    await updateNotes(client.account.profile, client.spaceID, ({ elements = [] }) => ({
      elements: [noted, ...elements.filter((other) => other.element !== noted.element)].slice(0, maxElements),
    }));
  } catch {
    // The node has stopped, or the disk is full.
  }
}
