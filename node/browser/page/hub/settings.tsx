// The form that creates a feed or changes one.
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { fromHex } from "../../src/bytes.ts";
import { isTypingElsewhere } from "../focus.ts";
import { clip, firstElement, hex } from "../bytes.ts";
import { Checks } from "../choices.tsx";
import { routeTo, useSpace, useWrite } from "../state.ts";
import { submitTo } from "../widgets.tsx";
import type { EventKind, Feed, Scope } from "./views.ts";

// The node's limits.
const maxName = 100;
const maxMembers = 32;

export const scopes: Record<Scope, { label: string; about: string }> = {
  personal: { label: "Personal", about: "Your own activity, mentions of you, and what happens in what you made or follow. Shown only to you." },
  team: { label: "Team", about: "The activity of the team, and in what the feed follows. Shown to the team." },
  guild: { label: "Everyone", about: "All activity in this space. Shown to everyone." },
};

const events: { value: EventKind; label: string }[] = [
  { value: "node_created", label: "New things" },
  { value: "node_updated", label: "Changes" },
  { value: "relation_created", label: "Links" },
  { value: "agent_event", label: "Agents' hints" },
];

const periods = new Map([
  [0, "Never"],
  [60, "After a minute"],
  [3600, "After an hour"],
  [86_400, "After a day"],
]);

export function FeedSettings({ feed, done }: { feed?: Feed; done: (mayMoveFocus: boolean) => void }) {
  const { me, members, nameOf, sealed } = useSpace();
  const write = useWrite();
  const [name, setName] = useState(feed?.feed.title ?? "");
  const [scope, setScope] = useState(feed?.scope ?? "personal");
  const [team, setTeam] = useState(feed?.members.map(hex) ?? []);
  const [kinds, setKinds] = useState(feed?.events ?? events.map(({ value }) => value));
  const [seconds, setSeconds] = useState(feed?.digest_seconds ?? 0);
  const first = useRef<HTMLInputElement>(null);
  useLayoutEffect(() => first.current?.focus(), []);

  const save = async () => {
    const settings = {
      name: name === feed?.feed.title ? undefined : clip(name.trim(), maxName), // the view has only the beginning of a long name
      members: scope === "team" ? team.map(fromHex) : undefined,
      events: kinds,
      digest_seconds: seconds,
    };
    const accepted = feed
      ? await write("change the feed", "configure_feed", { ...settings, feed: feed.feed.element })
      : await write("create the feed", "create_feed", { ...settings, scope });
    if (!accepted) return;
    if (!feed) location.hash = routeTo("hub", firstElement(accepted.body.op as Uint8Array));
    done(!isTypingElsewhere(first.current?.form));
  };
  const creator = hex(feed?.creator ?? me);
  const others = members.filter(({ user }) => hex(user) !== creator).map(({ user }) => ({ value: hex(user), label: nameOf(user) }));
  const tooMany = scope === "team" && team.length > maxMembers;
  return (
    <form class="panel stack" aria-label={feed ? "Settings of the feed" : "New feed"} onSubmit={submitTo(save)}>
      <div class="field wrap">
        <label class="wide">
          Name of the feed
          <input ref={first} required value={name} maxLength={maxName} onInput={(e) => setName(e.currentTarget.value)} />
        </label>
        <label>
          For whom
          <select value={scope} disabled={feed !== undefined} onChange={(e) => setScope(e.currentTarget.value as Scope)}>
            {Object.entries(scopes).map(([value, { label }]) => (
              <option key={value} value={value}>
                {label}
              </option>
            ))}
          </select>
        </label>
        {!sealed && (
          <label class="wide">
            The server signs a digest of new activity
            <select value={seconds} onChange={(e) => setSeconds(Number(e.currentTarget.value))}>
              {[...new Set([...periods.keys(), seconds])].map((value) => (
                <option key={value} value={value}>
                  {periods.get(value) ?? `After ${value} seconds`}
                </option>
              ))}
            </select>
          </label>
        )}
      </div>
      <p class="muted">{scopes[scope].about} A feed hides nothing: every member's browser has its settings and events.</p>
      {scope === "team" && <Checks legend="The rest of the team" options={others} chosen={team} choose={setTeam} />}
      {tooMany && <p class="error">A team has at most {maxMembers} other members.</p>}
      <Checks legend="Shows" options={events} chosen={kinds} choose={setKinds} />
      <p class="buttons">
        <button class="primary" disabled={name.trim() === "" || kinds.length === 0 || tooMany}>
          {feed ? "Save the feed" : "Create the feed"}
        </button>
        <button type="button" onClick={() => done(true)}>
          Cancel
        </button>
      </p>
    </form>
  );
}
