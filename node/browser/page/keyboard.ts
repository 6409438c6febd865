const onTouchScreen = matchMedia("(pointer: coarse)");

/**
 * Reports whether a key sends a text that may have several lines. Shift+Enter begins a line, and an input method has its own Enter.
 * The keyboard of a touch screen has no Shift+Enter, so there Enter begins a line, and the form's button or Ctrl+Enter sends.
 */
export function submits(event: KeyboardEvent): boolean {
  if (event.key !== "Enter" || event.shiftKey || event.isComposing) return false;
  return !onTouchScreen.matches || event.ctrlKey || event.metaKey;
}
