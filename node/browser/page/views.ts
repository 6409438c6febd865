// The parts of the node's views that the page reads. The package comments in node/internal/apps have them in full.

export type Role = "none" | "guest" | "member" | "admin" | "owner";

/** A part of a policy. An absent list permits anything. */
export type Clause = { kinds?: string[]; types?: string[]; fields?: string[]; under?: Uint8Array };

/** A right that holds. `until` and `epoch` are 0 if it has no such end. */
export interface Grant {
  op: Uint8Array;
  source: "genesis" | "grant" | "delegation";
  issuer: Uint8Array;
  role: Role;
  until: number | bigint;
  epoch: number | bigint;
  policy: Clause[];
  /** The name of a role with the same level and policy, or "". */
  named: string;
}

export interface Member {
  user: Uint8Array;
  role: Role;
  name: string;
  about: string;
  profile: Uint8Array | null;
  manageable: boolean;
  /** Empty unless the user is this member or an admin. */
  grants: Grant[];
}

export interface Delegate {
  user: Uint8Array;
  issuer: Uint8Array;
  role: Role;
  sole: boolean;
  /** Whether the user is a linked device of the issuer, and since when. */
  link?: "none" | "offered" | "accepted";
  since?: number | bigint;
}

/** The reply to view_names. */
export interface Names {
  names?: { user: Uint8Array; name: string }[];
  founder?: Uint8Array;
}

export interface Invitation {
  id: Uint8Array;
  level: string;
  expires: number | bigint;
  uses: number;
  note: string;
  creator: Uint8Array;
  users: Uint8Array[];
  /** Those whose use waits for a checkpoint, those whose use came too late, and whether it is closed for good. */
  pending?: Uint8Array[];
  refused?: Uint8Array[];
  final?: boolean;
  status: "open" | "withdrawn" | "spent" | "orphaned";
}

export interface Summary {
  element: Uint8Array;
  state: "live" | "deleted" | "missing" | "elsewhere";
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
  unread_mentions: number;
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
  view_access: { space: { title: string; sealed: boolean; epoch: number | bigint; version?: number }; me: Member; members: Member[]; member_count: number };
  view_delegates: { delegates?: Delegate[] };
  view_invitations: { invitations: Invitation[]; checkpoints?: boolean };
  view_inbox: { unread: number; channels: Channel[] };
  view_documents: { documents: DocumentCard[] };
}
