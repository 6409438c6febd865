import { hex } from "../bytes.ts";
import { Icon } from "../icons.tsx";
import { useSpace, useWrite } from "../state.ts";
import type { Hint } from "../views.ts";
import { IconButton } from "../widgets.tsx";
import "./agents.css";
import { cardOf } from "./cards.tsx";

/** Shows the hints about one element as cards. `compact` is for those of a message. */
export function Hints({ hints = [], compact = false }: { hints?: Hint[]; compact?: boolean }) {
  const byModel = hints.some((hint) => hint.kind === "intent");
  const shown = hints.filter((hint) => !(byModel && hint.kind === "class"));
  if (shown.length === 0) return null;
  return (
    <div class={compact ? "hints compact" : "hints"}>
      {shown.map((hint) => (
        <HintCard key={hex(hint.hint)} hint={hint} />
      ))}
    </div>
  );
}

function HintCard({ hint }: { hint: Hint }) {
  const { isMe, isAdmin, canWrite, nameOf } = useSpace();
  const write = useWrite();
  const { title, body, method } = cardOf(hint.kind, hint.value);
  const source = [`Agent of ${nameOf(hint.author)}`, method].filter(Boolean).join(" · ");
  const dismiss = canWrite && (isAdmin || isMe(hint.author)) && (
    <IconButton icon="close" label={`Dismiss ${title}`} onClick={() => void write("dismiss the hint", "dismiss_hint", { hint: hint.hint })} />
  );
  if (body === null) {
    return (
      <span class="hint-chip" role="note" title={source}>
        <Icon name="agent" />
        {title}
        <small>{method}</small>
        {dismiss}
      </span>
    );
  }
  return (
    <div class="hint" role="note" aria-label={title}>
      <div class="hint-title">
        <Icon name="agent" />
        <strong>{title}</strong>
        {dismiss}
      </div>
      {body}
      <small>{source}</small>
    </div>
  );
}
