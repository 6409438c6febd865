// The names under which the page shows users. Anyone can choose any name, so equal ones get a part of their key.

import { useLayoutEffect, useState } from "preact/hooks";
import type { Client } from "../src/client.ts";
import { hex } from "./bytes.ts";
import type { Delegate, Member, Names } from "./views.ts";

/** Cyrillic and Greek letters and digits that look like a Latin letter, each before that letter. */
const lookAlikes = new Map(
  "аa вb еe ёe кk мm нh оo рp сc тt уy хx ѕs іl јj αa βb εe ηh ιl κk μm νv οo ρp τt υy χx ζz 0o 1l il".split(" ").map((pair) => [pair[0], pair[1]]),
);

/** Returns what is left of a name if case, accents, spaces, invisible characters and the script of a letter do not count. */
function skeleton(name: string): string {
  const letters = name.normalize("NFKD").toLowerCase().replace(/[\p{M}\p{Z}\p{C}\p{Default_Ignorable_Code_Point}]/gu, "");
  return [...letters].map((letter) => lookAlikes.get(letter) ?? letter).join("");
}

/** Returns the shortest beginning of a key, of at least six digits, that none of some other keys has. */
function tagOf(key: string, others: string[]): string {
  let length = 6;
  while (length < key.length && others.some((other) => other !== key && other.startsWith(key.slice(0, length)))) length += 2;
  return key.slice(0, length);
}

/** Returns the names of all who have chosen one, also of former members. A node release without that view gives none. */
export function useNames(client: Client): Names {
  const [names, setNames] = useState<Names>({});
  useLayoutEffect(() => client.subscribe("view_names", {}, (body) => setNames(body)), [client]);
  return names;
}

/** Returns the function that names a user. Different users get different names. */
export function namer(members: Member[], { names: profiles = [], founder }: Names, delegates: Delegate[], sealed: boolean): (user: Uint8Array) => string {
  const unnamed = (key: string) => `User ${key.slice(0, 6)}`;
  const nameless = delegates.map(({ user }) => ({ user, name: "" }));
  const chosen = new Map([...nameless, ...profiles, ...members].map(({ user, name }) => [hex(user), name.trim()]));
  const server = sealed ? undefined : (founder ?? members.find(({ role }) => role === "owner")?.user);
  if (server && !chosen.get(hex(server))) chosen.set(hex(server), "Server");
  // Anyone can delegate to anyone, so only a key that has no other right counts as its issuer's device.
  const issuers = new Map(delegates.filter(({ sole }) => sole).map(({ user, issuer }) => [hex(user), hex(issuer)]));
  const plain = (key: string) => chosen.get(key) || unnamed(key);
  const full = (key: string) => {
    const issuer = issuers.get(key);
    return issuer === undefined ? plain(key) : `${plain(issuer)} (${chosen.get(key) || `device ${key.slice(0, 6)}`})`;
  };
  const bySkeleton = new Map<string, string[]>();
  for (const key of chosen.keys()) bySkeleton.set(skeleton(full(key)), [...(bySkeleton.get(skeleton(full(key))) ?? []), key]);
  const names = new Map<string, string>();
  for (const alike of bySkeleton.values()) {
    for (const key of alike) names.set(key, alike.length > 1 ? `${full(key)} #${tagOf(key, alike)}` : full(key));
  }
  return (user) => names.get(hex(user)) ?? unnamed(hex(user));
}
