import { useEffect } from "preact/hooks";
import type { Status } from "../src/client.ts";
import { countUnread, useUnreadNotifications } from "./hub/unread.ts";
import { Icon, type IconName } from "./icons.tsx";
import { PhoneMenu } from "./layout.tsx";
import { useUnnamed } from "./members/naming.tsx";
import { unreadBySection, useChannels } from "./messenger/channels.tsx";
import { Connection } from "./screens.tsx";
import { useKeyAtRisk } from "./settings/recovery.tsx";
import { useNoting } from "./spaces/noting.ts";
import { Switcher } from "./spaces/switcher.tsx";
import { routeTo, useSpace } from "./state.ts";
import { Avatar } from "./widgets.tsx";

interface Entry {
  name: IconName;
  label: string;
}

/** How many sections a phone's bar shows. The others are behind "More". */
const inBar = 5;

const keyAtRisk = "This browser may delete your key. Save a recovery file.";

export function Sidebar(props: { title: string; status: Status; sections: readonly Entry[]; current?: Entry }) {
  const { title, status, sections, current } = props;
  const { me, client, role, nameOf } = useSpace();
  const channels = useChannels();
  const notifications = useUnreadNotifications();
  const unreadIn: Partial<Record<IconName, number>> = { ...unreadBySection(channels), hub: notifications?.length };
  const unread = countUnread(channels, notifications);
  useEffect(() => {
    document.title = `${unread > 0 ? `(${unread}) ` : ""}${current ? `${current.label} · ` : ""}${title}`;
  }, [unread, current, title]);
  useNoting(status);
  const atRisk = useKeyAtRisk(client);
  const unnamed = useUnnamed();
  const link = ({ name, label }: Entry) => (
    <a
      key={name}
      href={routeTo(name)}
      aria-description={unreadIn[name] ? `${unreadIn[name]} unread` : name === "settings" && atRisk ? keyAtRisk : undefined}
      title={name === "settings" && atRisk ? keyAtRisk : undefined}
      aria-current={name === current?.name ? "page" : undefined}
    >
      <Icon name={name} />
      <span class="label">{label}</span>
      {unreadIn[name] ? <span class="badge" aria-hidden="true">{unreadIn[name]}</span> : null}
      {name === "settings" && atRisk && <span class="badge warn" aria-hidden="true">!</span>}
    </a>
  );
  const others = sections.slice(inBar);
  const more = (
    <>
      <Icon name="more" />
      <span class="label">More</span>
      {atRisk && <span class="badge warn" aria-hidden="true">!</span>}
    </>
  );
  return (
    <header class="sidebar">
      <Switcher title={title} />
      <nav aria-label="Sections">
        {sections.slice(0, inBar).map(link)}
        <PhoneMenu class={others.some((entry) => entry === current) ? "current" : ""} face={more} description={atRisk ? keyAtRisk : undefined}>
          {others.map(link)}
        </PhoneMenu>
      </nav>
      <a class="me" href={routeTo("members")}>
        <Avatar user={me} />
        <span>
          <strong>{nameOf(me)}</strong>
          {unnamed ? <small class="accent">Set your name</small> : <small class="role">{role}</small>}
        </span>
      </a>
      <Connection status={status} canWork />
    </header>
  );
}
