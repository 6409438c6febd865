// What is new in a closed space, and since when this browser knows that.
import { formatAddress } from "../../src/address.ts";
import { Icon } from "../icons.tsx";
import { Ago } from "../times.tsx";
import type { KnownSpace } from "./known.ts";
import { canBeOpened, isWaiting, waitsOf } from "./marks.ts";
import "./spaces.css";

export const addressOf = ({ id }: KnownSpace, route = ""): string => formatAddress({ space: id, route });

/** Returns what the server's last answer says, unless waitsOf says it. "Nothing new" would belie a space that waits. */
function answerOf(space: KnownSpace) {
  const { activity, news, stored } = space;
  if (activity?.loss === "lost") return stored ? undefined : "Its server has lost it";
  if (activity?.loss) return "Its server no longer has it";
  if (!activity?.counts) return "Its server no longer admits you";
  if (news === "some") return <strong class="accent">Something new</strong>;
  return news === "none" && !isWaiting(space) ? "Nothing new" : undefined;
}

function Answer({ space }: { space: KnownSpace }) {
  const { activity, notes, ending, stored } = space;
  if (ending === "deleted") return <small>Its founder has deleted it{stored && ". This browser still has a copy"}</small>;
  if (!activity && (notes.refused || ending)) return <small>Its server did not admit you when last asked</small>;
  if (!activity) return notes.at ? <small>No word from its server</small> : null;
  const words = answerOf(space);
  if (!words) return null;
  return (
    <small>
      {words}, checked <Ago time={activity.at} />
    </small>
  );
}

function Unread({ space: { notes, activity, news } }: { space: KnownSpace }) {
  const { at, unread } = notes;
  const mayHaveNews = unread === undefined || (activity?.counts !== undefined && news === undefined);
  return (
    <>
      {at !== undefined && unread !== undefined && (
        <small>
          {unread ? <strong>{unread} unread</strong> : "Nothing unread"} when last open, <Ago time={at} />
        </small>
      )}
      {mayHaveNews && <small>Open it to see what is new</small>}
    </>
  );
}

export function News({ space }: { space: KnownSpace }) {
  return (
    <span class="space-news">
      {waitsOf(space).map((wait) => (
        <small key={wait} class="waiting">
          {wait}
        </small>
      ))}
      <Answer space={space} />
      {canBeOpened(space) && <Unread space={space} />}
      {canBeOpened(space) && space.notes.at !== undefined && !space.stored && <small>Dropped from this browser until you open it</small>}
    </span>
  );
}

/** A part of Hub. */
export function OtherSpacesNews({ others }: { others: KnownSpace[] }) {
  return (
    <>
      <div class="heading">
        <h2>Your other spaces</h2>
      </div>
      <div class="hub-cards other-spaces">
        {others.map((space) => (
          <section key={space.id} class="hub-card" aria-label={space.name}>
            <h3>
              <Icon name="logo" />
              <a href={addressOf(space, "hub")}>{space.name}</a>
            </h3>
            <News space={space} />
            {canBeOpened(space) && Boolean(space.notes.items?.length) && (
              <ul>
                {space.notes.items?.map(({ text, element }, i) => (
                  <li key={i}>
                    <a href={addressOf(space, `open/${element}`)} title={text}>
                      {text}
                    </a>
                  </li>
                ))}
              </ul>
            )}
          </section>
        ))}
      </div>
    </>
  );
}
