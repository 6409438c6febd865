// Links to the elements of any application. The route `open/ELEMENT` finds out which screen shows one, and goes there.
import { useState } from "preact/hooks";
import { fromHex } from "../src/bytes.ts";
import type { Client } from "../src/client.ts";
import { hex } from "./bytes.ts";
import { usePolling } from "./polling.ts";
import { isElementID, reach } from "./read.ts";
import { useRedirect } from "./redirect.ts";
import { noteElement } from "./spaces/titles.ts";
import { report, routeTo, type Space, useSpace } from "./state.ts";
import type { Summary } from "./views.ts";
import { Empty } from "./widgets.tsx";

/** Where an element is shown: in a section, on the screen of the element itself or of the one to which a query's steps lead. */
interface Home {
  section: string;
  steps?: string;
  /** Whether that screen can point out the element. */
  points?: boolean;
}

const inDocument: Home = { section: "documents", steps: "->block_of:64 Document" };

const homes = new Map<string, Home>(
  Object.entries({
    Channel: { section: "chat" },
    Thread: { section: "chat", steps: "->in_channel Channel", points: true },
    Message: { section: "chat", steps: "->in_channel Channel", points: true },
    Attachment: { section: "open", steps: "->attached_to Message" },
    Room: { section: "messenger" },
    CallSession: { section: "messenger", steps: "->in_room Room" },
    MediaStream: { section: "messenger", steps: "->in_call CallSession ->in_room Room" },
    Document: { section: "documents" },
    Section: inDocument,
    Block: inDocument,
    Comment: { section: "documents", steps: "->comment_on Document" },
    Suggestion: { section: "documents", steps: "->proposal_for Document" },
    Goal: { section: "goals" },
    Milestone: { section: "goals" },
    Task: { section: "goals" },
    Event: { section: "goals" },
    Resource: { section: "goals" },
    Course: { section: "learn" },
    Module: { section: "learn" },
    Lesson: { section: "learn" },
    Assignment: { section: "learn" },
    ProgressRecord: { section: "learn", steps: "<-completed_by * ->part_of:3 Course" },
    Feed: { section: "hub" },
  }),
);

/** The parts of Members that list all elements of a type. */
const lists = new Map(
  Object.entries({
    UserIdentity: "",
    Policy: "roles",
    Role: "roles",
    Plan: "plans",
    Subscription: "plans",
  }),
);

/** Returns the address of an element, if it is live and some screen shows it. */
export function routeOf({ element, type, state }: Summary): string | undefined {
  if (state !== "live") return undefined;
  const home = homes.get(type);
  if (home) return routeTo(home.steps ? "open" : home.section, element);
  return lists.has(type) ? routeTo("members", lists.get(type)) : undefined;
}

const nouns = new Map(
  Object.entries({ UserIdentity: "profile", Section: "heading", CallSession: "call", MediaStream: "call", ProgressRecord: "progress record" }),
);

export const nounOf = (type: string): string => nouns.get(type) ?? type.replace(/\B[A-Z]/g, " $&").toLowerCase();

/** The node cuts a summary's title at this many characters. */
const maxSummary = 80;

/** A message's title is its text, in which an element's address would be mostly digits. */
const ownAddress = /https?:\/\/\S*#\/[0-9a-f]{8}[\w/]*/g;

export function titleOf({ state, type, title }: Summary): string {
  if (state !== "live") return state === "deleted" ? "(deleted)" : "(not here)";
  if (type === "Room" && !title) return "Private room";
  return `${type === "Channel" ? "#" : ""}${title.replace(ownAddress, "(link)") || "Untitled"}${[...title].length < maxSummary ? "" : "…"}`;
}

/** Is titleOf for an element that may be a room or a room's channel. */
export const titleIn = ({ roomTitles }: Space, summary: Summary): string => roomTitles.get(hex(summary.element)) || titleOf(summary);

export function ElementLink({ to }: { to: Summary }) {
  const href = routeOf(to);
  const title = titleIn(useSpace(), to);
  return href ? <a href={href}>{title}</a> : <em>{title}</em>;
}

async function locate(client: Client, id: string): Promise<string | undefined> {
  if (!isElementID(id)) return undefined;
  const element = fromHex(id);
  const summary = (await client.read("view_links", { element })) as unknown as Summary;
  const home = homes.get(summary.type);
  if (!home?.steps) return routeOf(summary);
  const owner = await reach(client, id, home.steps);
  return owner && routeTo(home.section, owner, home.points ? element : undefined);
}

const retryMs = 1_000;

/** Replaces the address by that of an element. It keeps looking, since a space that was closed or dropped is still catching up. */
export function Locate({ element }: { element: string }) {
  const { client } = useSpace();
  const redirect = useRedirect();
  const [lost, setLost] = useState<string>();
  const look = async (signal: AbortSignal) => {
    const route = await locate(client, element).catch((error) => report("open that", error));
    if (signal.aborted) return;
    if (!route) return setLost(element);
    void noteElement(client, fromHex(element));
    redirect(route);
  };
  usePolling(retryMs, () => look, [element, redirect]);
  if (lost !== element) return null;
  return (
    <Empty icon="search" title="Not found">
      That was deleted, or has not arrived yet.
    </Empty>
  );
}
