import type { Hint } from "../views.ts";

/** Shows the hints about one element as cards. `compact` is for those of a message. */
export function Hints({ hints = [], compact = false }: { hints?: Hint[]; compact?: boolean }) {
  if (hints.length === 0) return null;
  return <div class={compact ? "hints compact" : "hints"}>{hints.map((hint) => hint.kind).join(", ")}</div>;
}
