// An address of another space's element in a message's text also becomes a link in the graph, as in Editor and Goals.
import type { Client } from "../../src/client.ts";
import { splitLinks } from "../links.ts";
import { same } from "../read.ts";
import { fieldsOf, foreignTarget, type Target, targetOf } from "../spaces/links.tsx";
import type { Link } from "./views.ts";

/** How many links a message shows below its text, and how many its text makes. */
export const maxLinks = 8;

const targetsIn = (text: string): Target[] => splitLinks(text).flatMap((part) => (part.link && targetOf(part.text)) || []);

const has = (targets: (Target | undefined)[], target: Target | undefined) => targets.some((other) => same(other, target));

/** Reports whether a link leads into another space, to something that a text names. */
export const isInText = (link: Link, text: string): boolean => link.space !== undefined && has(targetsIn(text), foreignTarget(link));

/** Makes a message's links follow its new text. If one is denied, as by a policy or an older node, the address still works. */
export async function linkTargets(client: Client, message: Uint8Array, text: string, before = { text: "", links: [] as Link[] }): Promise<void> {
  const stale = before.links.filter((link) => isInText(link, before.text) && !isInText(link, text));
  const linked = before.links.map(foreignTarget);
  const added = targetsIn(text).filter((target, i, all) => target.space !== client.spaceID && !has([...linked, ...all.slice(0, i)], target));
  await Promise.allSettled([
    ...stale.map(({ reference }) => client.write("remove_link", { reference })),
    ...added.slice(0, maxLinks).map((target) => client.write("add_link", { from: message, ...fieldsOf(target, client.spaceID) })),
  ]);
}
