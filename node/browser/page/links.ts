/** Reports whether the page may offer a link to an address that a user wrote. */
export function isSafeLink(href: string): boolean {
  return URL.canParse(href) && ["http:", "https:", "mailto:"].includes(new URL(href).protocol);
}

/** Quotation marks and the punctuation of scripts without spaces end an address. */
const candidates = /\b(?:https?:\/\/|mailto:)[^\s<>"«»‹›“”„‘「」『』【】《》（），。、！？；]+/gu;

const openers: Record<string, string | undefined> = { ")": "(", "]": "[", "}": "{" };

/** Returns an address without a bracket that was opened before it, and without punctuation that ends a sentence. */
function trimmed(candidate: string): string {
  const open: string[] = [];
  let end = 0;
  for (; end < candidate.length; end++) {
    const opener = openers[candidate[end]];
    if ("([{".includes(candidate[end])) open.push(candidate[end]);
    else if (opener && open.pop() !== opener) break;
  }
  while (".,;:!?'’…*".includes(candidate[end - 1])) end--;
  return candidate.slice(0, end);
}

/** Splits a text into plain parts and links, in turn. */
export function splitLinks(text: string): { text: string; link: boolean }[] {
  const parts = [];
  let at = 0;
  for (const { 0: candidate, index } of text.matchAll(candidates)) {
    const address = trimmed(candidate);
    if (!isSafeLink(address)) continue;
    parts.push({ text: text.slice(at, index), link: false }, { text: address, link: true });
    at = index + address.length;
  }
  return [...parts, { text: text.slice(at), link: false }];
}
