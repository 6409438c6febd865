// The parts of the node's views that the page reads. docs/lgos/apps has them in full.

export type Role = "none" | "guest" | "member" | "admin" | "owner";

export interface Member {
  user: Uint8Array;
  role: Role;
  name: string;
  about: string;
  manageable: boolean;
}

export interface Delegate {
  user: Uint8Array;
  issuer: Uint8Array;
  sole: boolean;
}

export interface Invitation {
  id: Uint8Array;
  level: string;
  expires: number | bigint;
  uses: number;
  note: string;
  creator: Uint8Array;
  users: Uint8Array[];
  status: "open" | "withdrawn" | "spent" | "orphaned";
}

export interface Summary {
  element: Uint8Array;
  state: "live" | "deleted" | "missing";
  type: string;
  title: string;
}

/** An agent's output about an element. */
export interface Hint {
  hint: Uint8Array;
  kind: string;
  author: Uint8Array;
  value: unknown;
}

export interface Channel {
  channel: Uint8Array;
  name: string;
  count: number;
  unread: number;
}

export interface Message {
  message: Uint8Array;
  author: Uint8Array;
  text: string;
  edited: boolean;
  mentions: Uint8Array[];
}

export interface DocumentCard {
  document: Uint8Array;
  title: string;
  author: Uint8Array;
  words: number;
}

export interface Deletion {
  edit: Uint8Array;
  author: Uint8Array;
  blocks: { text: string }[];
}

export interface Activity {
  item: Uint8Array;
  event: "node_created" | "node_updated" | "relation_created" | "agent_event";
  author: Uint8Array;
  time: number | bigint;
  detail: string;
  count: number;
  type: string;
  subject: Summary;
  project: Summary;
}

/** Why a write has lost its effect, and who caused that. */
export interface Loss {
  reason: string;
  by: Uint8Array | null;
}

export interface Views {
  view_invalidated: {
    count: number;
    writes: (Loss & { op: Uint8Array; changes: { property?: string; value?: unknown }[] })[];
    texts: (Loss & { passages: string[] })[];
  };
  view_access: { space: { title: string; sealed: boolean; epoch: number | bigint }; members: Member[]; member_count: number };
  view_delegates: { delegates?: Delegate[] };
  view_invitations: { invitations: Invitation[] };
  view_inbox: { unread: number; channels: Channel[] };
  view_channel: { found: false } | (Channel & { found: true; participant_count: number; messages: Message[] });
  view_documents: { documents: DocumentCard[] };
  view_hub: {
    items: Activity[];
    by_project: { project: Summary; count: number }[];
    notifications: (Activity & { read: boolean })[];
    unread: number;
  };
}
