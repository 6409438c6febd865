// Compares two texts word by word.

export interface Piece {
  kind: "same" | "removed" | "added";
  text: string;
}

/** The most pairs of words that are compared. Beyond it, all between the first and the last difference counts as replaced. */
const maxPairs = 1 << 20;

const wordsOf = (text: string): string[] => text.match(/[\p{L}\p{M}\p{N}]+|[^]/gu) ?? [];

/** Returns the words of both texts in the order of a longest common subsequence. */
function align(old: string[], now: string[]): Piece[] {
  const width = now.length + 1;
  const common = old.length * now.length > maxPairs ? undefined : new Uint16Array((old.length + 1) * width);
  for (let i = old.length - 1; common && i >= 0; i--) {
    for (let j = now.length - 1; j >= 0; j--) {
      const at = i * width + j;
      common[at] = old[i] === now[j] ? common[at + width + 1] + 1 : Math.max(common[at + width], common[at + 1]);
    }
  }
  const pieces: Piece[] = [];
  for (let i = 0, j = 0; i < old.length || j < now.length; ) {
    const removes = j === now.length || (i < old.length && (!common || common[(i + 1) * width + j] >= common[i * width + j + 1]));
    const kind = common && old[i] === now[j] ? "same" : removes ? "removed" : "added";
    pieces.push({ kind, text: kind === "added" ? now[j] : old[i] });
    if (kind !== "added") i++;
    if (kind !== "removed") j++;
  }
  return pieces;
}

/** Returns pieces that spell `before` without the added ones, and `after` without the removed ones. */
export function difference(before: string, after: string): Piece[] {
  const old = wordsOf(before);
  const now = wordsOf(after);
  let start = 0;
  let end = 0;
  while (start < Math.min(old.length, now.length) && old[start] === now[start]) start++;
  while (start + end < Math.min(old.length, now.length) && old.at(-1 - end) === now.at(-1 - end)) end++;
  const middle = align(old.slice(start, old.length - end), now.slice(start, now.length - end));

  const pieces: Piece[] = [];
  const add = (kind: Piece["kind"], text: string) => {
    const last = pieces.at(-1);
    if (last?.kind === kind) last.text += text;
    else if (text !== "") pieces.push({ kind, text });
  };
  const changed = { removed: "", added: "" };
  const flush = () => {
    for (const kind of ["removed", "added"] as const) {
      add(kind, changed[kind]);
      changed[kind] = "";
    }
  };
  add("same", old.slice(0, start).join(""));
  middle.forEach(({ kind, text }, i) => {
    // A space between two changes joins them, so that a rewritten phrase reads as one.
    const joins = text === " " && changed.removed + changed.added !== "" && middle[i + 1]?.kind !== "same";
    if (kind === "same" && !joins) {
      flush();
      add(kind, text);
      return;
    }
    if (kind !== "added") changed.removed += text;
    if (kind !== "removed") changed.added += text;
  });
  flush();
  add("same", old.slice(old.length - end).join(""));
  return pieces;
}
