// The server's responses, as far as the panels read them. The Go types document the fields. Times are in nanoseconds.

export interface Run {
  end: number;
  nodes: number;
  explainable?: boolean;
  recording?: boolean;
  packet_kinds: string[];
  hosts: { group: number; absent?: boolean }[];
  groups: { name: string; liar: string }[];
  verdicts: { checker: string; outcome: string; at: number; linked?: LinkedText }[];
}

/** If only the host is known, `n` is 0. */
export interface Step {
  host: number;
  n: number;
  key?: string;
  at: number;
}

export interface Message {
  from: Step;
  to: Step;
  sent: number;
  kind: string;
  size: number;
  lost?: boolean;
  fate?: string;
}

export type LinkedText = { text: string; op?: string }[];

export interface Field {
  name: string;
  values: LinkedText[];
  more?: number;
}

export interface Packet extends Message {
  fields: Field[];
  waits?: string;
}

export interface Effect {
  linked: LinkedText;
  carried: boolean;
  packet?: Packet;
}

export interface Host {
  host: number;
  n: number;
  event: { at: number; text: string };
  packet?: Packet;
  effects: Effect[];
  peers: number[];
}

export interface Moment {
  at: number;
  host?: Host;
  asleep?: number;
}

export interface StoryLine {
  at: number;
  step: Step;
  text: LinkedText;
  mark?: string;
  end?: boolean;
  message?: Message;
}

export interface Explanation {
  progress?: string;
  checker?: string;
  failure?: LinkedText;
  context?: LinkedText[];
  lines?: StoryLine[];
  conclusions?: LinkedText[];
  compare?: { at: number; host: number; other: number };
}

export interface Traffic {
  messages: Message[];
  too_many?: boolean;
  signings: { step: Step; op: string }[];
  down: { host: number; from: number; to: number }[];
}

export interface Change {
  state: "signed" | "applied" | "buffered" | "refused" | "evicted" | "unsaved" | "down" | "restarted";
  reason?: string;
  at: number;
  step: Step;
}

export interface Holder {
  host: number;
  received?: Message;
  changes: Change[];
}

export interface Operation {
  id: string;
  kind?: string;
  fields: Field[];
  signed?: Step;
  first_sent?: Step;
  hosts: Holder[];
}

export interface Side {
  step: Step;
  not_running?: string;
}

export interface Difference {
  title: string;
  same: number;
  rows: { name: LinkedText; left: string; right: string }[];
  more?: number;
}

export interface Comparison {
  left: Side;
  right: Side;
  sections: Difference[];
}

export interface LinkPoint {
  at: number;
  /** In bit/s; 0 is unlimited. */
  rate: number;
  throughput: number;
  queued: number;
  delay: number;
  unsent: number;
}

export interface LinkRow {
  name: string;
  fresh: number;
  repeats: number;
  retransmitted: number;
  headers: number;
  acks: number;
}

export interface LinkLoad {
  summary: string;
  points: LinkPoint[];
  kinds: LinkRow[];
  peers: LinkRow[];
}

export interface HostLinks {
  down: LinkLoad;
  up: LinkLoad;
  losses: { why: string; packets: number; retried: number; first: number; last: number }[];
  disconnects: { at: number; peer: number; why: string }[];
  more?: number;
}
