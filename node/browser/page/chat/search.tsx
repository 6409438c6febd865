// Finds messages by their words, through the node's queries, or by their meaning, through the agent `search`.
import { useRef, useState } from "preact/hooks";
import type { Client } from "../../src/client.ts";
import { useAgent } from "../agents/run.tsx";
import { hex } from "../bytes.ts";
import { Matches } from "../find/matches.tsx";
import { Icon } from "../icons.tsx";
import { channelLabel } from "../messenger/channels.tsx";
import { same } from "../read.ts";
import { report, routeTo, Shared, useSpace } from "../state.ts";
import { When } from "../times.tsx";
import type { Channel } from "../views.ts";
import { count, submitTo } from "../widgets.tsx";
import { Panel } from "./panel.tsx";
import type { ChatMessage, MessageView } from "./views.ts";

const maxQuery = 200;
const hitsAtOnce = 20;

/** The agent's limit. */
const maxByMeaning = 15;

interface Results {
  /** Empty after a search by meaning. */
  words: string[];
  /** How the hits are sorted, in words for the user. */
  order: string;
  hits: ChatMessage[];
  /** The hits that are not read yet, best or newest first. */
  rest: Uint8Array[];
}

/** It outlives the panel, which closes when a hit is in a thread or in another channel. */
const search = new Shared<{ text: string; onlyHere: boolean; results?: Results }>({ text: "", onlyHere: false });

async function findByWords(client: Client, words: string[], channel: Uint8Array | undefined): Promise<Uint8Array[]> {
  const conditions = words.map((word) => `text~${JSON.stringify(word)}`).join(", ");
  const { elements } = await client.read("query", { query: `${channel ? `#${hex(channel)}` : "Channel"} <-in_channel Message[${conditions}]` });
  return (elements as Uint8Array[]).toReversed();
}

async function readMore(client: Client, { words, order, hits, rest }: Results): Promise<Results> {
  const replies = await Promise.all(rest.slice(0, hitsAtOnce).map((message) => client.read("view_message", { message })));
  const found = (replies as unknown as MessageView[]).flatMap((reply) => (reply.found ? reply.messages : []));
  return { words, order, hits: [...hits, ...found], rest: rest.slice(hitsAtOnce) };
}

interface Props {
  channel: Channel;
  channels: Channel[];
  close: () => void;
  /** Called when the user follows a hit. */
  leave: () => void;
}

export function Search({ channel, channels, close, leave }: Props) {
  const { client, nameOf } = useSpace();
  const agent = useAgent("search");
  const { text, onlyHere, results } = search.use();
  const [busy, setBusy] = useState(false);
  const lastSearch = useRef(0);
  const query = text.trim();
  const within = onlyHere ? channel.channel : undefined;

  /** Shows the next hits of some results, unless the user has begun another search meanwhile. */
  const show = async (find: () => Promise<Results | undefined>) => {
    const number = ++lastSearch.current;
    setBusy(true);
    try {
      const found = await find();
      const shown = found && (await readMore(client, found));
      if (number === lastSearch.current) search.update((state) => ({ ...state, results: shown }));
    } catch (error) {
      report("search", error);
    }
    if (number === lastSearch.current) setBusy(false);
  };
  const byWords = async () => {
    const words = [...new Set(query.split(/\s+/))];
    return { words, order: "newest first", hits: [], rest: await findByWords(client, words, within) };
  };
  const byMeaning = async () => {
    const output = await agent.run("search by meaning", { query, limit: maxByMeaning, ...(within && { channel: within }) });
    if (!output) return undefined;
    const { hits, method } = output;
    const order = method === "BM25" ? "by their words, since the model could not run" : "closest in meaning first";
    return { words: [], order, hits: [], rest: (hits as { message: Uint8Array }[]).map(({ message }) => message) };
  };

  const total = results ? results.hits.length + results.rest.length : 0;
  const order = total > 1 ? `, ${results?.order}` : "";
  const outcome = total === 0 ? "No message was found" : count(total, "message") + order;
  return (
    <Panel label="Search" title="Search" close={close}>
      <div class="chat-panel-body">
        <form class="chat-search" role="search" onSubmit={submitTo(() => show(byWords))}>
          <input
            type="search"
            aria-label="Search messages"
            placeholder="Search messages"
            value={text}
            maxLength={maxQuery}
            onInput={({ currentTarget: { value } }) => search.update((state) => ({ ...state, text: value }))}
          />
          <button class="primary" disabled={query === ""}>
            By words
          </button>
          <button type="button" disabled={query === "" || agent.running} onClick={() => void show(byMeaning)}>
            <Icon name="agent" /> By meaning
          </button>
          <label class="check">
            <input type="checkbox" checked={onlyHere} onChange={() => search.update((state) => ({ ...state, onlyHere: !onlyHere }))} />
            <span class="label">Only in {channelLabel(channel)}</span>
          </label>
        </form>
        <p class="muted" role="status">
          {busy ? "Searching…" : results && outcome}
        </p>
        <ul class="chat-hits" aria-label="Found messages">
          {results?.hits.map((hit) => (
            <li key={hex(hit.message)}>
              <a class="chat-quote" href={routeTo("chat", hit.channel, hit.message)} onClick={leave}>
                <span>
                  <strong>{nameOf(hit.author)}</strong> in {channels.filter((other) => same(other.channel, hit.channel)).map(channelLabel)} <When time={hit.time} />
                </span>{" "}
                <Matches text={hit.text} words={results.words} />
              </a>
            </li>
          ))}
        </ul>
        {results && results.rest.length > 0 && <button onClick={() => busy || void show(() => Promise.resolve(results))}>Show more</button>}
      </div>
    </Panel>
  );
}
