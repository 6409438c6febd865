import { useState } from "preact/hooks";
import { Dashboard } from "../hub/dashboard.tsx";
import { Feeds } from "../hub/feeds.tsx";
import "../hub/hub.css";
import { condensed, Items } from "../hub/items.tsx";
import { hubFields, unreadOf } from "../hub/unread.ts";
import type { HubView } from "../hub/views.ts";
import { useFreshSpaces } from "../spaces/known.ts";
import { OtherSpacesNews } from "../spaces/news.tsx";
import { useSpace, useView, useWrite } from "../state.ts";
import { Badge, Sheet, Tabs } from "../widgets.tsx";

const tabs = [
  { name: "", label: "Overview" },
  { name: "feeds", label: "Feeds" },
];

/** How many notifications and events show until the user asks for all. */
const shownAtFirst = { notifications: 4, activity: 12 };

/** The element is a feed, or a tab. */
export function Hub({ element }: { element: string }) {
  const hub = useView("view_hub", hubFields);
  return (
    <Sheet title="Hub" about="What is happening in this space, and what needs you." wide>
      <Tabs label="Parts of the Hub" section="hub" current={element && "feeds"} tabs={tabs} />
      {hub && (element ? <Feeds hub={hub} element={element} /> : <Overview hub={hub} />)}
    </Sheet>
  );
}

function Overview({ hub }: { hub: HubView }) {
  const { client, canWrite } = useSpace();
  const others = useFreshSpaces(client).filter(({ id }) => id !== client.spaceID);
  const write = useWrite();
  const unread = unreadOf(hub.notifications);
  const mentionsFirst = unread.toSorted((a, b) => Number(b.reason === "mention") - Number(a.reason === "mention"));
  return (
    <>
      {unread.length > 0 && (
        <>
          <div class="heading">
            <h2>
              For you <Badge unread={unread.length} />
            </h2>
            {canWrite && <button onClick={() => void write("mark them as read", "mark_notifications_read", {})}>Mark all as read</button>}
          </div>
          <Beginning label="Notifications" items={mentionsFirst} most={shownAtFirst.notifications} />
        </>
      )}
      {others.length > 0 && <OtherSpacesNews others={others} />}
      <h2 class={others.length > 0 ? "heading" : "visually-hidden"}>{others.length > 0 ? "This space" : "Dashboard"}</h2>
      <Dashboard hub={hub} />
      <div class="heading">
        <h2>Recent activity</h2>
      </div>
      {hub.items.length === 0 && <p class="muted">Messages, edits and tasks appear here as people work.</p>}
      <Beginning label="Activity" items={condensed(hub.items)} most={shownAtFirst.activity} />
    </>
  );
}

function Beginning({ label, items, most }: { label: string; items: HubView["items"]; most: number }) {
  const [all, setAll] = useState(false);
  return (
    <>
      <Items label={label} items={all ? items : items.slice(0, most)} />
      {items.length > most && (
        <p class="buttons">
          <button aria-expanded={all} onClick={() => setAll(!all)}>
            {all ? "Show fewer" : `Show ${items.length - most} more`}
          </button>
        </p>
      )}
    </>
  );
}
