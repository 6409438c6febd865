// What is new in a closed space, and since when this browser knows that.
import { formatAddress } from "../../src/address.ts";
import { Icon } from "../icons.tsx";
import { Ago } from "../times.tsx";
import { count } from "../widgets.tsx";
import { changesIn, type KnownSpace } from "./known.ts";
import "./spaces.css";

export const addressOf = ({ id }: KnownSpace, route = ""): string => formatAddress({ space: id, route });

function Changes({ space }: { space: KnownSpace }) {
  const { activity, notes } = space;
  if (!activity) return notes.at ? <small>No word from its server</small> : null;
  if (activity.counts && !notes.at) return null;
  const changes = changesIn(space);
  let words = <>Nothing new</>;
  if (activity.loss === "gone") words = <>Its server no longer has it</>;
  else if (activity.loss) words = <strong class="accent">Its server has lost it{space.stored && ": open it to send your copy"}</strong>;
  else if (!activity.counts) words = <>Its server no longer admits you</>;
  else if (changes > 0) words = <strong class="accent">{count(changes, "new change")}</strong>;
  return (
    <small>
      {words}, checked <Ago time={activity.at} />
    </small>
  );
}

export function News({ space }: { space: KnownSpace }) {
  const { at, unread, unsent } = space.notes;
  if (space.ending === "deleted") {
    return (
      <span class="space-news">
        <small>Its founder has deleted it{space.stored && ". This browser still has a copy"}</small>
      </span>
    );
  }
  return (
    <span class="space-news">
      <Changes space={space} />
      {at ? (
        <small>
          {unread ? <strong>{unread} unread</strong> : "Nothing unread"} when last open, <Ago time={at} />
        </small>
      ) : (
        <small>Open it to see what is new</small>
      )}
      {unsent && space.stored && <small class="unsent">Open it to send your last changes</small>}
      {at && !space.stored && <small>Dropped from this browser until you open it</small>}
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
            {Boolean(space.notes.items?.length) && (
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
