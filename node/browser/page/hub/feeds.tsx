import { useEffect, useRef, useState } from "preact/hooks";
import { fromHex } from "../../src/bytes.ts";
import { Hints } from "../agents/hints.tsx";
import { AgentButton } from "../agents/run.tsx";
import { hex } from "../bytes.ts";
import { ProjectChoice } from "../choices.tsx";
import { ElementLink, titleIn, titleOf } from "../elements.tsx";
import { isElementID, useRead } from "../read.ts";
import { useRedirect } from "../redirect.ts";
import { routeTo, useSpace, useWrite } from "../state.ts";
import { useDeletion } from "../trash/deletion.tsx";
import { Empty, IconButton, submitTo } from "../widgets.tsx";
import { Periods, Priorities, Projects } from "./cards.tsx";
import { condensed, Items } from "./items.tsx";
import { FeedSettings, scopes } from "./settings.tsx";
import type { Feed, FeedView, HubView } from "./views.ts";

const pageItems = 30;

/** The element is a feed, or "feeds" for the first. */
export function Feeds({ hub, element }: { hub: HubView; element: string }) {
  const { canWrite } = useSpace();
  const [creating, setCreating] = useState(false);
  const button = useRef<HTMLButtonElement>(null);
  const redirect = useRedirect();
  const first = hub.feeds.at(0)?.feed.element;
  useEffect(() => {
    // Another user's new feed must not replace the one that opened by itself.
    if (first && !isElementID(element)) redirect(routeTo("hub", first));
  }, [first, element, redirect]);
  const endCreating = (mayMoveFocus: boolean) => {
    setCreating(false);
    if (mayMoveFocus) button.current?.focus();
  };
  return (
    <>
      <div class="hub-feeds">
        <nav aria-label="Feeds">
          {hub.feeds.map(({ feed }) => (
            <a key={hex(feed.element)} href={routeTo("hub", feed.element)} aria-current={hex(feed.element) === element ? "page" : undefined}>
              <span class="label">{titleOf(feed)}</span>
            </a>
          ))}
        </nav>
        {canWrite && (
          <button ref={button} aria-expanded={creating} onClick={() => setCreating(!creating)}>
            New feed
          </button>
        )}
      </div>
      {creating && <FeedSettings done={endCreating} />}
      {isElementID(element) && <OpenFeed key={element} id={fromHex(element)} />}
      {!isElementID(element) && !first && !creating && (
        <Empty icon="hub" title="No feeds yet">
          A feed selects the activity of one user, a team or everyone, and has its own priorities and digests.
        </Empty>
      )}
    </>
  );
}

function OpenFeed({ id }: { id: Uint8Array }) {
  const { canWrite, isAdmin, isMe, nameOf } = useSpace();
  const discard = useDeletion();
  const feed = useRead<FeedView>("view_feed", { feed: id, limit: pageItems });
  const [editing, setEditing] = useState(false);
  const heading = useRef<HTMLHeadingElement>(null);
  if (!feed) return null;
  if (!feed.visible) {
    return (
      <Empty icon="hub" title="Not found">
        This feed was deleted, has not arrived yet, or is not shown to you.
      </Empty>
    );
  }
  const remove = async () => {
    if (await discard({ noun: "feed", element: id, consequence: "Its events stay in the Hub." })) location.hash = routeTo("hub");
  };
  const endEditing = (mayMoveFocus: boolean) => {
    setEditing(false);
    if (mayMoveFocus) heading.current?.focus();
  };
  const manageable = canWrite && (isAdmin || isMe(feed.creator));
  const team = feed.scope === "team" ? [...new Set([feed.creator, ...feed.members].map(nameOf))] : [];
  return (
    <>
      <div class="hub-feed-header">
        <div>
          <h2 ref={heading} tabIndex={-1}>
            {titleOf(feed.feed)}
          </h2>
          <p class="muted">
            {scopes[feed.scope].label} · {team.length > 0 ? team.join(", ") : `made by ${nameOf(feed.creator)}`}
          </p>
        </div>
        <span class="buttons">
          <AgentButton label="Write a digest" agent="digest" args={{ feed: id }} />
          {manageable && <IconButton icon="edit" label="Change the feed" onClick={() => setEditing(!editing)} />}
          {manageable && <IconButton icon="trash" label="Delete the feed" onClick={() => void remove()} />}
        </span>
      </div>
      {editing && <FeedSettings feed={feed} done={endEditing} />}
      <Hints hints={feed.hints} />
      <div class="hub-cards">
        <Priorities activity={feed} />
        <Projects activity={feed} />
        <Periods activity={feed} />
      </div>
      <Follows feed={feed} />
      <Pages feed={feed} />
    </>
  );
}

function Follows({ feed: { feed, follows, creator } }: { feed: Feed }) {
  const space = useSpace();
  const { canWrite, isMe } = space;
  const write = useWrite();
  const [chosen, setChosen] = useState<Uint8Array>();
  const editable = canWrite && isMe(creator);
  if (!editable && follows.length === 0) return null;
  const follow = async () => {
    await write("follow it", "follow_element", { feed: feed.element, element: chosen });
    setChosen(undefined);
  };
  return (
    <section class="panel" aria-label="Follows">
      <h2>Follows</h2>
      {follows.length === 0 && <p class="muted">Follow a channel, a document, a goal or a course to have its events here and in your notifications.</p>}
      <ul class="rows" hidden={follows.length === 0}>
        {follows.map((followed) => (
          <li key={hex(followed.element)}>
            <div>
              <ElementLink to={followed} />
            </div>
            {editable && (
              <IconButton
                icon="close"
                label={`Stop following ${titleIn(space, followed)}`}
                onClick={() => void write("stop following it", "unfollow_element", { feed: feed.element, element: followed.element })}
              />
            )}
          </li>
        ))}
      </ul>
      {editable && (
        <form class="field" onSubmit={submitTo(follow)}>
          <ProjectChoice label="Something to follow" none="Choose…" value={chosen} choose={setChosen} />
          <button disabled={!chosen}>Follow</button>
        </form>
      )}
    </section>
  );
}

/** A feed's events, a page at a time. */
function Pages({ feed }: { feed: Feed }) {
  const [ends, setEnds] = useState<Uint8Array[]>([]); // the last items of the pages before this one
  const before = ends.at(-1);
  const older = useRead<FeedView>("view_feed", before && { feed: feed.feed.element, limit: pageItems, before });
  const page = older?.visible ? older : feed;
  const heading = useRef<HTMLHeadingElement>(null);
  const turn = (to: Uint8Array[]) => {
    setEnds(to);
    heading.current?.focus();
  };
  return (
    <>
      <div class="heading">
        <h2 ref={heading} tabIndex={-1}>
          {before ? `Events, page ${ends.length + 1}` : "Latest events"}
        </h2>
      </div>
      {page.items.length === 0 && <p class="muted">Nothing that this feed selects has happened yet.</p>}
      <Items label="Events" items={condensed(page.items)} />
      <p class="buttons">
        {before && <button onClick={() => turn(ends.slice(0, -1))}>Newer events</button>}
        {page.more && <button onClick={() => turn([...ends, page.items[page.items.length - 1].item])}>Older events</button>}
      </p>
    </>
  );
}
