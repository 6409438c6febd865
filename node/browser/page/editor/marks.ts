// Plans the requests that change marks, once the node has the editor's leaves in the editor's order.
import { type Char, type Key, type Leaf, markNames, sameMarkup } from "./model.ts";
import type { Request } from "./request.ts";
import { isStray } from "./stored.ts";

/** With this many leaves, even the longest links fit in one operation. */
const maxLeaves = 100;

/** Gives some characters a value of a mark, or with none removes it. */
interface Marking {
  mark: string;
  value?: string;
}

/** Returns the next request for the leaf at `index`. It removes marks before it adds any, since the node would only hide them under `code`. */
export function editMarks(base: Leaf[], local: Leaf[], index: number, suspects: ReadonlySet<Key>): Request | undefined {
  const old = base[index];
  const { chars } = local[index];
  for (const remove of [true, false]) {
    for (const mark of markNames) {
      const differs = (i: number) => chars[i].marks[mark] !== old.chars[i].marks[mark];
      const at = chars.findIndex((char, i) => differs(i) && (char.marks[mark] === undefined) === remove);
      if (at < 0) continue;
      const value = chars[at].marks[mark];
      const fields = { op: "annotate", at, mark, remove, ...(mark === "link" && !remove && { href: value }) };
      const action = mark === "link" && !remove ? "add the link" : "format this text";
      const reach = suspects.has(old.key) ? undefined : reachOf({ mark, value }, base, local, index, at);
      if (reach && reach.index > index) {
        const covers = base.slice(index, reach.index + 1).map(({ key }) => key);
        return { blocks: { block: old.key, last: covers.at(-1) }, covers, fields: { ...fields, length: reach.end }, action };
      }
      let end = at + 1;
      while (end < chars.length && differs(end) && chars[end].marks[mark] === value) end++;
      const restored = chars.map((char, i) => (at <= i && i < end ? { ...char, marks: { ...char.marks, [mark]: old.chars[i].marks[mark] } } : char));
      return {
        blocks: { block: old.key },
        fields: { ...fields, length: end - at },
        action,
        without: (leaves) => leaves.map((leaf) => (leaf.key === old.key ? { ...leaf, chars: restored } : leaf)),
      };
    }
  }
  return undefined;
}

/** Returns the leaf and the end of the last character that needs a marking, in the range from a character on that may all get it. */
function reachOf({ mark, value }: Marking, base: Leaf[], local: Leaf[], first: number, at: number): { index: number; end: number } | undefined {
  const losesMark = (old: Char, char: Char) => markNames.some((name) => old.marks[name] !== undefined && char.marks[name] === undefined);
  let reach;
  for (let index = first; index < Math.min(base.length, first + maxLeaves); index++) {
    const old = base[index];
    const { chars } = local[index];
    if (isStray(old) || !sameMarkup(old, local[index]) || chars.length !== old.chars.length) return reach;
    if (old.type === "codeBlock") continue; // the node passes over it
    for (let i = index === first ? at : 0; i < chars.length; i++) {
      const fits = chars[i].key === old.chars[i].key && chars[i].marks[mark] === value;
      if (!fits || (value !== undefined && losesMark(old.chars[i], chars[i]))) return reach;
      if (old.chars[i].marks[mark] !== value) reach = { index, end: i + 1 };
    }
  }
  return reach;
}
