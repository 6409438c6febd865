import { fold } from "../fold.ts";

/** How many characters an excerpt shows before its first match, and in all. */
const lead = 40;
const maxShown = 240;

/** Returns a text's characters, each with its accents, and for each whether it is a part of one of some words. */
function matched(text: string, words: string[]): { letter: string; marked: boolean }[] {
  const letters = (text.match(/\P{M}\p{M}*|\p{M}+/gu) ?? []).map((letter) => ({ letter, marked: false }));
  const folded = letters.map(({ letter }) => fold(letter));
  const owners = folded.flatMap((part, i) => Array<number>(part.length).fill(i));
  const whole = folded.join("");
  for (const word of words.map(fold).filter(Boolean)) {
    for (let at = whole.indexOf(word); at >= 0; at = whole.indexOf(word, at + word.length)) {
      for (let i = owners[at]; i <= owners[at + word.length - 1]; i++) letters[i].marked = true;
    }
  }
  return letters;
}

/** The part of a text around its first match, with all matches marked. */
export function Matches({ text, words }: { text: string; words: string[] }) {
  const letters = matched(text, words);
  const from = Math.max(Math.min(letters.findIndex(({ marked }) => marked) - lead, letters.length - maxShown), 0);
  const runs: typeof letters = [];
  for (const { letter, marked } of letters.slice(from, from + maxShown)) {
    const run = runs.at(-1);
    if (run?.marked === marked) run.letter += letter;
    else runs.push({ letter, marked });
  }
  return (
    <>
      {from > 0 && "…"}
      {runs.map(({ letter, marked }, i) => (marked ? <mark key={i}>{letter}</mark> : letter))}
      {from + maxShown < letters.length && "…"}
    </>
  );
}
