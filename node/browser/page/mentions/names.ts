// Finds the members that a text mentions, and those whose names the user may be typing.
import { fold } from "../fold.ts";
import type { Member } from "../views.ts";

/** The node's limit. */
const maxMentions = 32;

interface Roster {
  members: Member[];
  nameOf: (user: Uint8Array) => string;
}

/** An @ after these belongs to an address. Scripts without spaces have none before a mention. */
const signs = /(?<![\p{sc=Latin}\p{sc=Cyrillic}\p{sc=Greek}\p{N}._/])@/gu;

const unspaced = /[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\p{sc=Thai}]$/u;

/** Reports whether a text begins with a whole name. The beginning of a key after it would make it another's. */
function beginsWith(text: string, name: string): boolean {
  if (name === "" || !text.startsWith(name)) return false;
  const rest = text.slice(name.length);
  return !/^ #[0-9a-f]{6}/.test(rest) && (unspaced.test(name) || !/^-?[\p{L}\p{N}]/u.test(rest));
}

/** Returns how well the text after an @ names a member: the longer the name the better, and a whole name beats a first one. */
function fit(text: string, member: Member, nameOf: Roster["nameOf"]): number {
  const chosen = fold(member.name.trim());
  const names: [name: string, bonus: number][] = [[fold(nameOf(member.user)), 1], [chosen, 1], [chosen.split(/\s/)[0], 0]];
  return Math.max(...names.map(([name, bonus]) => (beginsWith(text, name) ? 2 * name.length + bonus : 0)));
}

/** Returns the members that a text mentions by their whole or first names. A name that several have means all of them. */
export function mentionsIn(text: string, { members, nameOf }: Roster): Member[] {
  const folded = fold(text);
  const mentioned = new Set<Member>();
  for (const { index } of folded.matchAll(signs)) {
    const fits = members.map((member) => fit(folded.slice(index + 1), member, nameOf));
    const best = Math.max(1, ...fits);
    members.forEach((member, i) => fits[i] === best && mentioned.add(member));
  }
  return members.filter((member) => mentioned.has(member)).slice(0, maxMentions);
}

export const usersIn = (text: string, roster: Roster): Uint8Array[] => mentionsIn(text, roster).map(({ user }) => user);

/** A mention that ends at the caret. `at` is the place of its @, and `whole` says that it is a member's name already. */
export interface Completion {
  at: number;
  members: Member[];
  whole: boolean;
}

const maxOffered = 6;

/** Returns the members in whose names some word begins with what was typed since the last @. */
export function completionOf(before: string, { members, nameOf }: Roster): Completion | undefined {
  const at = [...before.matchAll(signs)].at(-1)?.index;
  if (at === undefined) return undefined;
  const typed = fold(before.slice(at + 1));
  const named = members.filter(({ name }) => name.trim() !== "").map((member) => ({ member, name: fold(nameOf(member.user)) }));
  const found = named.filter(({ name }) => ` ${name}`.includes(` ${typed}`));
  const inOrder = found.toSorted((a, b) => Number(b.name.startsWith(typed)) - Number(a.name.startsWith(typed)) || a.name.localeCompare(b.name));
  if (inOrder.length === 0 || typed.endsWith(" ")) return undefined;
  return { at, members: inOrder.slice(0, maxOffered).map(({ member }) => member), whole: found.some(({ name }) => name === typed) };
}
