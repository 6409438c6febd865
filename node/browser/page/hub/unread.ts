// The notifications that wait for the user.
import { useEffect, useMemo, useState } from "preact/hooks";
import { useOptional } from "../read.ts";
import { condensed } from "./items.tsx";
import type { HubView, Notification } from "./views.ts";

/** The section and the sidebar ask for the same, and so share one subscription. */
export const hubFields = { limit: 100 };

/** The first view of Hub reads the whole log, which must not delay the first screen. */
const firstReadMs = 1_000;

export const unreadOf = (notifications: Notification[]): Notification[] => condensed(notifications.filter(({ read }) => !read));

/** Returns the unread notifications once they are known, and counts those that are no new message, which Chat or Messenger counts too. */
export function useUnreadNotifications(): { all?: Notification[]; besideMessages: number } {
  const [due, setDue] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setDue(true), firstReadMs);
    return () => clearTimeout(timer);
  }, []);
  const notifications = useOptional<HubView>("view_hub", due ? hubFields : undefined)?.notifications;
  return useMemo(() => {
    const unread = unreadOf(notifications ?? []);
    const messages = unread.filter(({ event, type }) => event === "node_created" && type === "Message");
    return { all: notifications && unread, besideMessages: unread.length - messages.length };
  }, [notifications]);
}
