import { utf8Length } from "../bytes.ts";
import { report, type Space } from "../state.ts";

// The node's limits.
const maxText = 4000;
const maxMentions = 32;

/** Reports whether a message's text is within the limit, and otherwise tells the user. The action completes "Could not". */
export function fits(action: string, text: string): boolean {
  const bytes = utf8Length(text);
  if (bytes > maxText) report(action, `it has ${bytes} bytes, and the limit is ${maxText}`);
  return bytes <= maxText;
}

/** Returns the members that a text mentions. A name that several have means all of them, unless the beginning of a key follows. */
export function mentionsIn(text: string, { members, nameOf }: Space): Uint8Array[] {
  const named = (name: string) => name !== "" && text.split(`@${name}`).slice(1).some((rest) => !/^([\p{L}\p{N}]| #[0-9a-f]{6})/u.test(rest));
  return members.filter((member) => named(member.name) || named(nameOf(member.user))).slice(0, maxMentions).map((member) => member.user);
}

/** Returns the beginning of a text, on one line. */
export function excerpt(text: string, most: number): string {
  const letters = [...text.replace(/\s+/g, " ").trim()];
  return letters.length > most ? `${letters.slice(0, most - 1).join("").trimEnd()}…` : letters.join("");
}

/** Reports whether a key sends what was typed. Shift+Enter begins a line, and an input method has its own Enter. */
export const submits = (event: KeyboardEvent): boolean => event.key === "Enter" && !event.shiftKey && !event.isComposing;
