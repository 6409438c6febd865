import { utf8Length } from "../bytes.ts";
import { report } from "../state.ts";

/** The node's limit. */
const maxText = 4000;

/** Reports whether a message's text is within the limit, and otherwise tells the user. The action completes "Could not". */
export function fits(action: string, text: string): boolean {
  const bytes = utf8Length(text);
  if (bytes > maxText) report(action, `it has ${bytes} bytes, and the limit is ${maxText}`);
  return bytes <= maxText;
}

/** Returns the beginning of a text, on one line. */
export function excerpt(text: string, most: number): string {
  const letters = [...text.replace(/\s+/g, " ").trim()];
  return letters.length > most ? `${letters.slice(0, most - 1).join("").trimEnd()}…` : letters.join("");
}
