// The user's own writes that have lost their effect, with their text to copy.
import { useState } from "preact/hooks";
import type { Client } from "../src/client.ts";
import { hex } from "./bytes.ts";
import { routeTo, useReply } from "./state.ts";
import type { Loss, Views } from "./views.ts";
import { count, IconButton } from "./widgets.tsx";

type NameOf = (user: Uint8Array) => string;

/** The properties that hold what a user typed. Others, such as the type of a block, are of no use without the graph. */
const typed = new Set(["title", "name", "text", "description", "about"]);

const limit = 200;

/** The key in localStorage of the losses that the user has dismissed. */
const dismissedKey = "lgos-undone-dismissed";

const useLosses = (client: Client) => useReply(client, "view_invalidated", { limit });

function explain({ reason, by }: Loss, nameOf: NameOf): string {
  const who = by ? nameOf(by) : "";
  const reasons: Record<string, string> = {
    revoked: `${who} took away the role that allowed them before they arrived.`,
    demoted: `${who} lowered the role that allowed them before they arrived.`,
    recalled: `${who} took back the rights that you had from them.`,
    expired: "Your access ended before they arrived.",
    "grant-invalidated": `The role that ${who} gave you was undone.`,
    room: "You were not, or no longer, allowed to make them in their room when they arrived.",
    quota: "They exceed your quota in this space.",
    fork: "Your device signed conflicting histories, as a copied browser profile does.",
    rule: by ? `They need an admin, and ${who} lowered your role before they arrived.` : "They break a rule of their application.",
    orphaned: `They belong to something by ${who} that was undone.`,
  };
  return reasons[reason] ?? "They conflict with another change of roles.";
}

/** Returns the recoverable text for each explanation, oldest first. */
function textsByReason({ writes, texts }: Views["view_invalidated"], nameOf: NameOf): Map<string, string[]> {
  const groups = new Map<string, string[]>();
  const add = (loss: Loss, lines: string[]) => {
    const reason = explain(loss, nameOf);
    groups.set(reason, [...(groups.get(reason) ?? []), ...lines]);
  };
  for (const write of [...writes].reverse()) {
    const values = write.changes.filter(({ property }) => typed.has(property ?? "")).map(({ value }) => value);
    const lines = values.filter((value): value is string => typeof value === "string" && value !== "");
    add(write, lines);
  }
  for (const text of [...texts].reverse()) add(text, text.passages);
  return groups;
}

export function Undone({ client, nameOf }: { client: Client; nameOf: NameOf }) {
  const losses = useLosses(client);
  if (!losses || losses.count === 0) return null;
  return (
    <section class="panel undone" aria-label="Undone changes">
      <h2>{count(losses.count, "change")} of yours had to be undone</h2>
      {[...textsByReason(losses, nameOf)].map(([reason, lines]) => (
        <div key={reason}>
          <p>{reason}</p>
          {lines.length > 0 && <textarea readOnly aria-label="Your text" value={lines.join("\n")} onFocus={(e) => e.currentTarget.select()} />}
        </div>
      ))}
      {losses.count > limit && <p class="muted">Titles and messages are those of the last {limit} changes.</p>}
    </section>
  );
}

/** Tells the user of new losses until they follow the link or dismiss it. */
export function UndoneNotice({ client }: { client: Client }) {
  const losses = useLosses(client);
  const [dismissed, setDismissed] = useState(localStorage.getItem(dismissedKey));
  if (!losses || losses.count === 0) return null;
  const current = `${losses.count} ${hex(losses.writes[0].op)}`;
  if (current === dismissed) return null;
  const dismiss = () => {
    localStorage.setItem(dismissedKey, current);
    setDismissed(current);
  };
  return (
    <div class="toast above">
      <span role="status">
        {count(losses.count, "change")} of yours had to be undone.{" "}
        <a href={routeTo("members")} onClick={dismiss}>
          See why, and copy your text
        </a>
      </span>
      <IconButton icon="close" label="Dismiss the notice" onClick={dismiss} />
    </div>
  );
}
