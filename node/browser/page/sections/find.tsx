// One search over all applications.
import { useEffect, useRef, useState } from "preact/hooks";
import "../find/find.css";
import { Matches } from "../find/matches.tsx";
import { findAll, type Found, type Hit } from "../find/sources.ts";
import { report, Shared, useSpace } from "../state.ts";
import { count, Sheet, submitTo } from "../widgets.tsx";

const maxQuery = 200;
const hitsAtOnce = 10;

interface Group {
  name: string;
  hits: Hit[];
  rest: Found[];
}

/** It outlives the section, so that the user can return from a hit. The hits do not, since they may be deleted by then. */
const search = new Shared<{ text: string; words: string[]; groups?: Group[] }>({ text: "", words: [] });

async function readMore({ name, hits, rest }: Group): Promise<Group> {
  const [longer, unread] = [[...hits], [...rest]];
  while (unread.length > 0 && longer.length < hits.length + hitsAtOnce) {
    const read = await Promise.all(unread.splice(0, hits.length + hitsAtOnce - longer.length).map((found) => found()));
    longer.push(...read.filter((hit) => hit !== undefined));
  }
  return { name, hits: longer, rest: unread };
}

const sizeOf = ({ hits, rest }: Group) => hits.length + rest.length;

export function Find() {
  const space = useSpace();
  const { text, words, groups } = search.use();
  const [busy, setBusy] = useState(false);
  const last = useRef(Promise.resolve());
  const field = useRef<HTMLInputElement>(null);
  useEffect(() => field.current?.focus(), []);

  const whileBusy = async (work: () => Promise<void>) => {
    setBusy(true);
    const own = (last.current = last.current.then(work).catch((error) => report("search", error)));
    await own;
    if (last.current === own) setBusy(false);
  };
  const find = async (words = [...new Set(text.trim().split(/\s+/))]) => {
    const found = await findAll(space, words);
    const groups = await Promise.all(found.map(({ name, found }) => readMore({ name, hits: [], rest: found })));
    search.update((state) => ({ ...state, words, groups: groups.filter((group) => sizeOf(group) > 0) }));
  };
  useEffect(() => {
    if (words.length > 0) void whileBusy(() => find(words));
    return () => search.update((state) => ({ ...state, groups: undefined }));
  }, []);
  const extend = async (group: Group) => {
    const longer = await readMore(group);
    search.update((state) => ({ ...state, groups: state.groups?.map((other) => (other === group ? longer : other)) }));
  };
  const total = groups?.reduce((sum, group) => sum + sizeOf(group), 0);
  const outcome = total === undefined ? "" : total === 0 ? "Nothing has all of these words." : count(total, "result");
  return (
    <Sheet title="Find" about="Search documents, messages, tasks, names of files, courses and members. Your words stay in this browser.">
      <form class="find-form" role="search" onSubmit={submitTo(() => whileBusy(find))}>
        <input
          ref={field}
          type="search"
          aria-label="Words to find"
          placeholder="Words to find"
          value={text}
          maxLength={maxQuery}
          onInput={({ currentTarget: { value } }) => search.update((state) => ({ ...state, text: value }))}
        />
        <button class="primary" disabled={text.trim() === ""}>
          Find
        </button>
      </form>
      <p class="muted" role="status">
        {busy ? "Searching…" : outcome}
      </p>
      {groups?.map((group) => (
        <section key={group.name} class="find-group" aria-label={group.name}>
          <h2>{group.name}</h2>
          <ul>
            {group.hits.map((hit, i) => (
              <HitRow key={i} hit={hit} words={words} />
            ))}
          </ul>
          {group.rest.length > 0 && <button onClick={() => void whileBusy(() => extend(group))}>Show more</button>}
        </section>
      ))}
    </Sheet>
  );
}

function HitRow({ hit: { href, title, note, text }, words }: { hit: Hit; words: string[] }) {
  return (
    <li>
      <a href={href}>
        <strong>
          <Matches text={title} words={words} />
        </strong>{" "}
        <small class="muted">{note}</small>
        {text && (
          <p>
            <Matches text={text} words={words} />
          </p>
        )}
      </a>
    </li>
  );
}
