// Links to elements that name their space, and so work in every space.
import { useEffect, useState } from "preact/hooks";
import { formatAddress, parseAddress } from "../../src/address.ts";
import { fromBase64, fromHex, toBase64 } from "../../src/bytes.ts";
import type { Fields } from "../../src/client.ts";
import { hex } from "../bytes.ts";
import { titleIn } from "../elements.tsx";
import { routeIn } from "../navigation.ts";
import { isElementID, useLoaded } from "../read.ts";
import { routeTo, useSpace } from "../state.ts";
import { moment } from "../times.tsx";
import type { Summary } from "../views.ts";
import { IconButton } from "../widgets.tsx";
import { knownSpaces } from "./known.ts";
import "./spaces.css";
import { noteElement } from "./titles.ts";

export interface Target {
  /** In base64. */
  space: string;
  /** In hexadecimal. */
  element: string;
}

/** Returns the innermost element that an address of this page names, if it also names its space. */
export function targetOf(href: string): Target | undefined {
  const fragment = URL.canParse(href) ? routeIn(href) : undefined;
  const { space, route } = parseAddress(fragment ?? "");
  const element = route.split("/").findLast(isElementID);
  return space && element ? { space, element } : undefined;
}

/** Returns the fields with which add_link names a target. Node releases up to v0.6 know only links within a space. */
export function fieldsOf({ space, element }: Target, from: string): Fields {
  return { to: fromHex(element), to_space: space === from ? undefined : fromBase64(space) };
}

const confirmationMs = 2_000;

export function CopyLink({ element }: { element: Uint8Array }) {
  const { client } = useSpace();
  const [copied, setCopied] = useState(false);
  useEffect(() => {
    if (!copied) return;
    const timer = setTimeout(() => setCopied(false), confirmationMs);
    return () => clearTimeout(timer);
  }, [copied]);
  const copy = async () => {
    const link = location.origin + location.pathname + routeTo("open", element);
    void noteElement(client, element);
    try {
      await navigator.clipboard.writeText(link);
      setCopied(true);
    } catch {
      prompt("This browser did not let the page copy the link. Copy it from here.", link);
    }
  };
  return <IconButton icon={copied ? "check" : "link"} label={copied ? "Link copied" : "Copy link"} onClick={() => void copy()} />;
}

export function TargetLink({ target }: { target: Target }) {
  return useSpace().client.spaceID === target.space ? <Here element={target.element} /> : <Elsewhere {...target} />;
}

/** It reads the title once, since a long conversation could use up the node's subscriptions. */
function Here({ element }: { element: string }) {
  const space = useSpace();
  const summary = useLoaded(element, () => space.client.read("view_links", { element: fromHex(element) })) as Summary | undefined;
  return <a href={routeTo("open", fromHex(element))}>{summary ? titleIn(space, summary) : "Link"}</a>;
}

/** The space's name and the title come from this profile alone, so only its members see them. */
function Elsewhere({ space, element }: Target) {
  const known = knownSpaces.use().find(({ id }) => id === space);
  const noted = known?.notes.elements?.find((other) => other.element === element);
  const href = formatAddress({ space, route: `open/${element}` });
  if (!known || !noted?.title) return <a href={href}>Something in {known?.name ?? "another space"}</a>;
  return (
    <a href={href} class={noted.live ? "space-link" : "space-link muted"} title={known.notes.at ? `As it was on ${moment(known.notes.at)}` : undefined}>
      {noted.title}
      <span class="chip">in {known.name}</span>
    </a>
  );
}

/** Returns the target of a link in a view, if that lies in another space. */
export function foreignTarget({ space, element }: { space?: Uint8Array; element: Uint8Array }): Target | undefined {
  return space && { space: toBase64(space), element: hex(element) };
}
