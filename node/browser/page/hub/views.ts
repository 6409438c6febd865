// The parts of Hub's views that its screens read.
import type { Time } from "../times.tsx";
import type { Hint, Summary } from "../views.ts";

export type EventKind = "node_created" | "node_updated" | "relation_created" | "agent_event";

export type Scope = "personal" | "team" | "guild";

export interface Item {
  item: Uint8Array;
  event: EventKind;
  author: Uint8Array;
  time: Time;
  detail: string;
  count: number;
  type: string;
  subject: Summary;
  project: Summary;
  target: Summary | null;
}

export interface Notification extends Item {
  reason: "mention" | "assigned" | "created" | "followed";
  read: boolean;
}

export interface Digest {
  digest: Uint8Array;
  author: Uint8Array;
  exact: boolean;
  total: number;
  events: number;
}

export interface Activity {
  items: Item[];
  more: boolean;
  by_project: { project: Summary; count: number }[];
  priorities: { subject: Summary; score: number }[];
  digests: Digest[];
  pending: number;
}

export interface HubView extends Activity {
  feeds: { feed: Summary; scope: Scope; creator: Uint8Array }[];
  notifications: Notification[];
  unread: number;
}

export interface Feed extends Activity {
  visible: true;
  feed: Summary;
  scope: Scope;
  creator: Uint8Array;
  members: Uint8Array[];
  events: EventKind[];
  digest_seconds: number;
  follows: Summary[];
  hints: Hint[];
}

export type FeedView = Feed | { visible: false };

declare module "../views.ts" {
  interface Views {
    view_hub: HubView;
  }
}
