/**
 * Whether the focus is in a text field, other than one within `own`. Code that moves the focus after waiting for the node must
 * check this: the user may have gone on to type elsewhere, and would lose keystrokes.
 */
export function isTypingElsewhere(own?: Element | null): boolean {
  const active = document.activeElement;
  if (!(active instanceof HTMLElement) || own?.contains(active)) return false;
  return active.matches(":read-write");
}
