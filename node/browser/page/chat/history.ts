// Which messages of a channel or a thread the page shows: the latest, or those around an earlier one.
import type { RefObject } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { fromHex } from "../../src/bytes.ts";
import { Denial } from "../../src/client.ts";
import { hex } from "../bytes.ts";
import { same, useRead } from "../read.ts";
import { report, useSpace } from "../state.ts";
import type { MessageView, Page } from "./views.ts";

/** How many of the latest messages the page shows at first. */
export const latestShown = 50;

/** How many messages it shows on either side of an earlier one. */
const side = 100;

export interface History {
  page: Page;
  showEarlier: () => void;
  showLater: () => void;
  showLatest: () => void;
}

/** `target` is a message, in hexadecimal, that must be among those shown. */
export function useHistory(latest: Page, thread: Uint8Array | undefined, target: string | undefined): History {
  const [anchor, setAnchor] = useState<Uint8Array>();
  const reply = useRead<MessageView>("view_message", anchor && { message: anchor, thread, before: side, after: side });
  const earlier = useRef<Page | undefined>(undefined);
  if (!anchor) earlier.current = undefined;
  else if (reply?.found) earlier.current = reply;
  const page = earlier.current ?? latest;

  useEffect(() => {
    if (target && !page.messages.some(({ message }) => hex(message) === target)) setAnchor(fromHex(target));
  }, [target]);
  useEffect(() => {
    // The message around which the page lies was deleted. One of its neighbours takes its place.
    if (!reply || reply.found || !same(reply.message, anchor)) return;
    const at = page.messages.findIndex(({ message }) => same(message, anchor));
    setAnchor(at < 0 ? undefined : page.messages.at(at + 1)?.message);
  }, [reply]);
  return {
    page,
    showEarlier: () => setAnchor(page.messages.at(0)?.message),
    showLater: () => setAnchor(page.messages.at(-1)?.message),
    showLatest: () => setAnchor(undefined),
  };
}

/** A read mark is an operation, so a burst of messages gets one. */
const readDelayMs = 1500;

/** Marks a channel or a thread as read up to a message, while the user can see its log. */
export function useMarkRead(log: RefObject<HTMLElement | null>, channel: Uint8Array, thread: Uint8Array | undefined, through: Uint8Array | undefined) {
  const { client } = useSpace();
  const latest = useRef(through);
  latest.current = through;
  useEffect(() => {
    if (!through) return;
    const timer = setInterval(() => {
      if (document.hidden || !latest.current || !isVisible(log.current)) return;
      client.write("mark_chat_read", { channel, thread, through: latest.current }).catch((error) => {
        // A policy may forbid marks, and the message may just have been deleted. The user asked for neither.
        if (error instanceof Denial && error.code === "storage") report("mark the messages as read", error);
      });
      latest.current = undefined;
    }, readDelayMs);
    return () => clearInterval(timer);
  }, [through === undefined]);
}

/** On a narrow screen, a side panel hides the channel. */
export const isVisible = (element: Element | null): boolean => element !== null && getComputedStyle(element).visibility === "visible";
