// Hooks that project the node's views and status, and the few things that only this tab knows.
import { createContext } from "preact";
import { useContext, useEffect, useLayoutEffect, useState } from "preact/hooks";
import { formatAddress, parseAddress, staysIn } from "../src/address.ts";
import { type Accepted, type Client, Denial, type Fields, type Status } from "../src/client.ts";
import { hex } from "./bytes.ts";
import type { Delegate, Member, Role, Views } from "./views.ts";

/** A value that outlives the components that show it. */
export class Shared<T> {
  private readonly listeners = new Set<(value: T) => void>();

  constructor(private value: T) {}

  get(): T {
    return this.value;
  }

  update(change: (value: T) => T): void {
    this.value = change(this.value);
    for (const listener of this.listeners) listener(this.value);
  }

  use(): T {
    const [value, setValue] = useState(this.value);
    useLayoutEffect(() => {
      this.listeners.add(setValue);
      setValue(this.value);
      return () => this.listeners.delete(setValue);
    }, [this]);
    return value;
  }
}

/** The space as the user sees it. */
export interface Space {
  client: Client;
  role: Role;
  sealed: boolean;
  epoch: number;
  canWrite: boolean;
  /** If not, this says why. It begins a sentence that goes on with "you". */
  asReader: string;
  isAdmin: boolean;
  members: Member[];
  memberCount: number;
  /** Keys that act for a member, such as its linked devices. */
  delegates: Delegate[];
  /** The user's key. On a linked device it is not the client's own. */
  me: Uint8Array;
  isDevice: boolean;
  /** Whether the charter lets users leave and owners change. */
  hasSuccession: boolean;
  /** By the id of a room or its channel. The node's summaries lack a private room's title. */
  roomTitles: ReadonlyMap<string, string>;
  isMe: (user: Uint8Array) => boolean;
  nameOf: (user: Uint8Array) => string;
}

export const SpaceContext = createContext<Space | undefined>(undefined);

export function useSpace(): Space {
  const space = useContext(SpaceContext);
  if (!space) throw new Error("useSpace needs a SpaceContext");
  return space;
}

export function useStatus(client: Client): Status | undefined {
  const [status, setStatus] = useState<Status>();
  useLayoutEffect(() => client.watchStatus((now) => setStatus({ ...now })), [client]);
  return status;
}

/** What every view has. `partial` marks one from an excerpt, which lacks some of the others' work. */
interface Reply {
  role: Role;
  partial?: true;
}

/** Returns a view's latest reply, which has only `role` for a user without one. */
export function useReply<V extends keyof Views>(client: Client, view: V, fields: Fields): (Views[V] & Reply) | undefined {
  const [body, setBody] = useState<Fields>();
  useLayoutEffect(
    () => client.subscribe(view, fields, setBody, (denial) => report("load this view", denial)),
    [client, view, JSON.stringify(fields)],
  );
  return body as (Views[V] & Reply) | undefined;
}

/** Returns a view, or nothing until it has arrived. After a change of the fields it returns the old one until then. */
export function useView<V extends keyof Views>(view: V, fields: Fields = {}): Views[V] | undefined {
  const body = useReply(useSpace().client, view, fields);
  return body?.role === "none" ? undefined : body;
}

/** Returns the address from its "#" on. */
export function useFragment(): string {
  const [hash, setHash] = useState(location.hash);
  useEffect(() => {
    const follow = () => setHash(location.hash);
    follow();
    addEventListener("hashchange", follow);
    return () => removeEventListener("hashchange", follow);
  }, []);
  return hash;
}

/** The part of the address after its space: a section, an element in hexadecimal, and something within that. */
export function useRoute(): [section: string, element: string, detail: string] {
  const [section = "", element = "", detail = ""] = parseAddress(useFragment()).route.split("/");
  return [section, element, detail];
}

/** It is the same until the page is loaded again. */
let tabSpace: string | undefined;

/** Makes all addresses name the tab's space from now on, also an older one that the user opens. */
export function nameSpaceInAddresses(space: string): void {
  tabSpace = space;
  const complete = () => {
    const address = parseAddress(location.hash);
    if (!address.space && staysIn(space, location.hash)) history.replaceState(null, "", formatAddress({ ...address, space }));
  };
  complete();
  addEventListener("hashchange", complete);
}

/** Returns an address in the tab's space. Its second part is an element, or the name of a part of the section. */
export function routeTo(section: string, element?: Uint8Array | string, detail?: Uint8Array): string {
  const parts = [section, element, detail].map((part) => (part instanceof Uint8Array ? hex(part) : part));
  return formatAddress({ space: tabSpace, route: parts.filter(Boolean).join("/") });
}

/** Why the user's last action failed. */
export const problem = new Shared<string | undefined>(undefined);

/** What the user should know of an action that has not failed. */
export const notice = new Shared<string | undefined>(undefined);

export const tell = (text: string): void => notice.update(() => text);

const denialWords: Record<string, string> = {
  rights: "your role in this space does not allow it",
  storage: "this browser could not store it; free some disk space and try again",
};

export function explain(error: unknown): string {
  if (!(error instanceof Denial)) return error instanceof Error ? error.message : String(error);
  return denialWords[error.code] ?? error.message.replace(/^([a-z_]+|cannot [^:]*): |\.$/g, ""); // the caller names the action
}

/** Tells the user that an action failed. The action completes "Could not". */
export function report(action: string, error: unknown): void {
  problem.update(() => `Could not ${action}: ${explain(error)}.`);
}

/** Returns a function that makes a write. That resolves to nothing if the write is denied, and then tells the user why. */
export function useWrite(): (action: string, request: string, fields: Fields) => Promise<Accepted | undefined> {
  const { client } = useSpace();
  return async (action, request, fields) => {
    try {
      return await client.write(request, fields);
    } catch (error) {
      if (!(error instanceof Denial && error.code === "no-change")) report(action, error);
      return undefined;
    }
  };
}
