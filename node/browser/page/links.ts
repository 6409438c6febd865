/** Reports whether the page may offer a link to an address that a user wrote. */
export function isSafeLink(href: string): boolean {
  return URL.canParse(href) && ["http:", "https:", "mailto:"].includes(new URL(href).protocol);
}

/** Splits a text into plain parts and links, in turn. Punctuation that ends a sentence is not part of a link. */
export function splitLinks(text: string): { text: string; link: boolean }[] {
  const parts = text.split(/\b((?:https?:\/\/|mailto:)[^\s<>"]*[^\s<>".,;:!?)])/);
  return parts.map((part, i) => ({ text: part, link: i % 2 === 1 && isSafeLink(part) }));
}
