// The notifications that wait for the user.
import { useEffect, useMemo, useState } from "preact/hooks";
import type { ListedChannel } from "../messenger/channels.tsx";
import { useOptional } from "../read.ts";
import { condensed } from "./items.tsx";
import type { HubView, Notification } from "./views.ts";

/** The section and the sidebar ask for the same, and so share one subscription. */
export const hubFields = { limit: 100 };

/** The first view of Hub reads the whole log, which must not delay the first screen. */
export const firstReadMs = 1_000;

export const unreadOf = (notifications: Notification[]): Notification[] => condensed(notifications.filter(({ read }) => !read));

/** Counts a message once, although it can be unread both in its channel and as a notification. */
export function countUnread(channels: ListedChannel[] = [], notifications: Notification[] = []): number {
  const inChannels = channels.reduce((sum, { unread }) => sum + unread, 0);
  const ofMessages = notifications.filter(({ event, type }) => event === "node_created" && type === "Message").length;
  return Math.max(inChannels, ofMessages) + notifications.length - ofMessages;
}

/** Returns the unread notifications once they are known. */
export function useUnreadNotifications(): Notification[] | undefined {
  const [due, setDue] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setDue(true), firstReadMs);
    return () => clearTimeout(timer);
  }, []);
  const notifications = useOptional<HubView>("view_hub", due ? hubFields : undefined)?.notifications;
  return useMemo(() => notifications && unreadOf(notifications), [notifications]);
}
