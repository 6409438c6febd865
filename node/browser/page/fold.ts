// The page's copy of Text in internal/fold. Both are tested with its testdata/texts.json.

const apostrophes = /[`´‘’‛ʻʼ′＇]/gu;
const invisible = /(?!\u200b)[\p{Cf}\p{Variation_Selector}\u0640]/gu;
const accents = /(?<=[\p{sc=Latin}\p{sc=Greek}\p{sc=Hebrew}\p{sc=Arabic}])\p{Mn}+|(?<=\p{sc=Cyrillic}\p{Mn}*)(?:\u0300|\u0301)|(?<=е)\u0308/gu;
const plainLetters: Record<string, string> = { ß: "ss", æ: "ae", œ: "oe", ø: "o", ł: "l", đ: "d", ħ: "h", ς: "σ" };

/** Returns a text without letter case, accents and invisible characters, for comparing it with others. */
export function fold(text: string): string {
  const decomposed = text.replace(apostrophes, "'").normalize("NFKD").replace(invisible, "");
  const lower = decomposed.replace(/\P{Mn}/gu, (letter) => letter.toUpperCase().toLowerCase());
  return lower.replace(accents, "").replace(/[ßæœøłđħς]/gu, (letter) => plainLetters[letter] ?? letter).normalize("NFC");
}
