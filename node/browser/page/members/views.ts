// The parts of view_access beyond the members.
import type { Fields } from "../../src/client.ts";
import { useView } from "../state.ts";
import type { Clause, Grant, Member } from "../views.ts";

export interface Policy {
  id: Uint8Array;
  name: string;
  /** Empty if they are invalid. */
  clauses: Clause[];
}

export interface NamedRole {
  id: Uint8Array;
  name: string;
  level: "guest" | "member" | "admin";
  policy: Uint8Array | null;
  /** The fields of a grant, or null if the role cannot be granted. */
  grant: Fields | null;
}

export interface Plan {
  id: Uint8Array;
  name: string;
  /** In minor units. */
  price: number;
  currency: string;
  period_ms: number;
  epochs: number;
  role_name: string;
  grant: Fields | null;
}

/** One paid period. */
export interface Subscription {
  id: Uint8Array;
  holder: Uint8Array;
  plan: Uint8Array | null;
  plan_name: string;
  price: number;
  currency: string;
  status: "active" | "cancelled" | "ended";
  access: Grant | null;
  renew: Fields | null;
}

export interface Access {
  space: { timekeepers: number };
  me: Member;
  policies: Policy[];
  roles: NamedRole[];
  plans: Plan[];
  subscriptions: Subscription[];
}

/** The node's limit for each list. */
export const maxListed = 200;

/** The node's limit for a name, in bytes. */
export const maxName = 100;

/** Shares the subscription that the page has anyway. */
export const useAccess = () => useView("view_access", { limit: maxListed }) as Access | undefined;
