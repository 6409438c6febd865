import { useState } from "preact/hooks";
import { useAgent } from "../agents/run.tsx";
import { clip, hex } from "../bytes.ts";
import { routeTo, useSpace } from "../state.ts";
import { Sheet, submitTo } from "../widgets.tsx";
import type { Overview } from "./views.ts";

const maxPhrase = 400;

/** Shows the user's saved search, which the node keeps to the messages that the user may still read. */
export function Search({ overview: { rooms, search } }: { overview: Overview }) {
  const { canWrite, asReader, nameOf } = useSpace();
  const { running, run } = useAgent("roomsearch");
  const [phrase, setPhrase] = useState(search?.phrase ?? "");
  const submit = async () => {
    if (!running && phrase.trim() !== "") await run("search", { phrase: clip(phrase.trim(), maxPhrase), limit: 15 });
  };
  const titleOf = (id: Uint8Array) => rooms.find(({ room }) => hex(room) === hex(id))?.title ?? "a room";
  return (
    <Sheet title="Search" about="An agent in this browser searches the latest 255 messages of your rooms. Your searches are saved and cannot be erased, but only you can read them.">
      {canWrite ? (
        <form class="field" role="search" onSubmit={submitTo(submit)}>
          <label>
            Words to find
            <input value={phrase} maxLength={maxPhrase} onInput={(e) => setPhrase(e.currentTarget.value)} />
          </label>
          <button class="primary" aria-busy={running}>
            {running ? "Searching…" : "Search"}
          </button>
        </form>
      ) : (
        <p class="muted">{asReader} you cannot search rooms.</p>
      )}
      {search && (
        <p class="muted room-text" role="status">
          {search.hits.length === 0 ? "Nothing was found" : search.ranking === "semantic" ? "By meaning, the best matches" : "The best matches"} for “{search.phrase}”
        </p>
      )}
      <ul class="rows" aria-label="Results">
        {search?.hits.map(({ room, author, text }, i) => (
          <li key={i}>
            <div>
              <strong>{nameOf(author)}</strong> in <a href={routeTo("messenger", room)}>{titleOf(room)}</a>
              <p>{text}</p>
            </div>
          </li>
        ))}
      </ul>
    </Sheet>
  );
}
