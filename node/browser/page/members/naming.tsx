// Asks a user who has no name for one.
import { useState } from "preact/hooks";
import { clip } from "../bytes.ts";
import { useRoute, useSpace, useWrite } from "../state.ts";
import "../styles/banner.css";
import { IconButton, submitTo } from "../widgets.tsx";
import { maxName } from "./views.ts";

/** Reports whether the user has no name, and can choose one. */
export function useUnnamed(): boolean {
  const { canWrite, members, isMe } = useSpace();
  return canWrite && members.some(({ user, name }) => isMe(user) && name === "");
}

/** It asks again after a reload. Members has a field of its own. */
export function NameBanner() {
  const { me, nameOf } = useSpace();
  const write = useWrite();
  const [section] = useRoute();
  const [typed, setTyped] = useState("");
  const [dismissed, setDismissed] = useState(false);
  if (!useUnnamed() || dismissed || section === "members") return null;
  const name = clip(typed.trim(), maxName);
  return (
    <aside class="banner question" aria-label="Welcome">
      <form onSubmit={submitTo(() => write("save your name", "set_profile", { name }))}>
        <p>
          <strong>What is your name?</strong> Others see you as {nameOf(me)}.
        </p>
        <div class="field">
          <input
            aria-label="What is your name?"
            placeholder="Your name"
            autocomplete="name"
            value={typed}
            maxLength={maxName}
            onInput={(e) => setTyped(e.currentTarget.value)}
          />
          <button class="primary" disabled={name === ""}>
            Use this name
          </button>
        </div>
      </form>
      <IconButton icon="close" label="Not now" onClick={() => setDismissed(true)} />
    </aside>
  );
}
