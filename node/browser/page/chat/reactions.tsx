import { useLayoutEffect, useRef } from "preact/hooks";
import { useSpace, useWrite } from "../state.ts";
import type { ChatMessage } from "./views.ts";

const offered = ["👍", "❤️", "😄", "🎉", "👀", "🙏", "🤔", "✅", "👎"];

/** Any writer can add any number of different reactions. */
const maxShown = 24;

function useToggle({ message, reactions }: ChatMessage): (emoji: string) => void {
  const write = useWrite();
  return (emoji) => {
    const given = reactions.some((reaction) => reaction.emoji === emoji && reaction.mine);
    if (given) void write("take back the reaction", "remove_reaction", { message, emoji });
    else void write("add the reaction", "add_reaction", { message, emoji });
  };
}

/** `refocus` moves the focus to the message, before a button goes away. */
export function Reactions({ message, refocus }: { message: ChatMessage; refocus: () => void }) {
  const { canWrite } = useSpace();
  const toggle = useToggle(message);
  const { reactions } = message;
  const shown = reactions.length > maxShown ? reactions.toSorted((a, b) => b.count - a.count).slice(0, maxShown) : reactions;
  return (
    <div class="reactions" role="group" aria-label="Reactions">
      {shown.map(({ emoji, count, mine }) => (
        <button
          key={emoji}
          aria-pressed={mine}
          disabled={!canWrite}
          onClick={() => {
            if (mine && count === 1) refocus();
            toggle(emoji);
          }}
        >
          <span class="label">{emoji}</span> {count}
        </button>
      ))}
      {reactions.length > maxShown && <small class="muted">and {reactions.length - maxShown} more</small>}
    </div>
  );
}

export function ReactionPicker({ message, close }: { message: ChatMessage; close: () => void }) {
  const toggle = useToggle(message);
  const group = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => group.current?.querySelector("button")?.focus(), []);
  return (
    <div class="reaction-picker" role="group" aria-label="Choose a reaction" ref={group}>
      {offered.map((emoji) => (
        <button
          key={emoji}
          onClick={() => {
            toggle(emoji);
            close();
          }}
        >
          {emoji}
        </button>
      ))}
    </div>
  );
}
