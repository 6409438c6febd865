import { useEffect, useErrorBoundary, useMemo, useState } from "preact/hooks";
import type { Client, Status } from "../src/client.ts";
import { hex } from "./bytes.ts";
import { Icon } from "./icons.tsx";
import { namer } from "./names.ts";
import { Connection, Elsewhere, Failed, Joining, NoRole, Outdated, Starting, Unreachable } from "./screens.tsx";
import { Chat } from "./sections/chat.tsx";
import { Documents } from "./sections/documents.tsx";
import { Goals } from "./sections/goals.tsx";
import { Hub } from "./sections/hub.tsx";
import { Import } from "./sections/import.tsx";
import { Learn } from "./sections/learn.tsx";
import { Members } from "./sections/members.tsx";
import { Messenger } from "./sections/messenger.tsx";
import { Settings } from "./sections/settings.tsx";
import { useKeyAtRisk } from "./settings/recovery.tsx";
import { UpdateNotice } from "./settings/updates.tsx";
import { explain, problem, routeTo, type Space, SpaceContext, useReply, useRoute, useSpace, useStatus, useView } from "./state.ts";
import { UndoneNotice } from "./undone.tsx";
import type { Delegate, Role, Views } from "./views.ts";
import { Avatar, Empty, IconButton } from "./widgets.tsx";

const sections = [
  { name: "chat", label: "Chat", View: Chat },
  { name: "messenger", label: "Messenger", View: Messenger },
  { name: "documents", label: "Documents", View: Documents },
  { name: "goals", label: "Goals", View: Goals },
  { name: "learn", label: "Learn", View: Learn },
  { name: "hub", label: "Hub", View: Hub },
  { name: "members", label: "Members", View: Members },
  { name: "import", label: "Import", View: Import },
  { name: "settings", label: "Settings", View: Settings },
] as const;

const keyAtRisk = "This browser may delete your key. Save a recovery file.";

/** How long a user without a role is taken to be joining. */
const joiningMs = 10_000;

export function App({ client }: { client: Client }) {
  const status = useStatus(client);
  if (status?.phase === "running") return <Running client={client} status={status} />;
  if (status?.phase === "elsewhere") return <Elsewhere client={client} />;
  if (status?.phase === "outdated") return <Outdated client={client} status={status} />;
  if (status?.phase === "failed") return <Failed client={client} why={status.problem ?? ""} />;
  return <Starting />;
}

function Running({ client, status }: { client: Client; status: Status }) {
  const access = useReply(client, "view_access", { limit: 200 });
  const delegates = useReply(client, "view_delegates", { limit: 200 })?.delegates;
  const space = useMemo(() => (access && access.role !== "none" ? spaceOf(client, access, delegates) : undefined), [client, access, delegates]);
  const [joining, setJoining] = useState(true);
  useEffect(() => {
    const timer = setTimeout(() => setJoining(false), space ? 0 : joiningMs);
    return () => clearTimeout(timer);
  }, [space === undefined]);
  // The same element again is not rendered again, so a change of the status costs little.
  const content = useMemo(() => <Section />, []);
  if (!access) return <Starting />;
  if (!space) {
    const Waiting = joining ? Joining : status.beacon ? NoRole : Unreachable;
    return <Waiting client={client} status={status} />;
  }
  return (
    <SpaceContext.Provider value={space}>
      <div class="shell">
        <Sidebar title={access.space.title || client.spaceName} status={status} />
        <main>{content}</main>
        <UndoneNotice client={client} />
        <UpdateNotice status={status} />
        <Problem />
      </div>
    </SpaceContext.Provider>
  );
}

function spaceOf(client: Client, { role, space, members, member_count }: Views["view_access"] & { role: Role }, delegates: Delegate[] = []): Space {
  const me = hex(client.identity);
  return {
    client,
    role,
    sealed: space.sealed,
    epoch: Number(space.epoch),
    members,
    memberCount: member_count,
    delegates,
    canWrite: role !== "guest",
    isAdmin: role === "admin" || role === "owner",
    isMe: (user) => hex(user) === me,
    nameOf: namer(members, delegates, space.sealed),
  };
}

function useSection() {
  const [name, element] = useRoute();
  return { section: sections.find((section) => section.name === name) ?? sections[0], element };
}

function Section() {
  const { section, element } = useSection();
  const [error, reset] = useErrorBoundary() as [unknown, () => void];
  useEffect(reset, [section, element]);
  if (error === undefined) return <section.View element={element} />;
  return (
    <Empty icon={section.name} title="This could not be shown">
      {explain(error)}
    </Empty>
  );
}

function Sidebar({ title, status }: { title: string; status: Status }) {
  const { client, role, canWrite, members, isMe, nameOf } = useSpace();
  const { section: current } = useSection();
  const unread = useView("view_inbox", { limit: 1 })?.unread ?? 0;
  useEffect(() => {
    document.title = `${unread > 0 ? `(${unread}) ` : ""}${current.label} · ${title}`;
  }, [unread, current, title]);
  const atRisk = useKeyAtRisk(client);
  const unnamed = canWrite && members.some((member) => isMe(member.user) && member.name === "");
  return (
    <header class="sidebar">
      <div class="brand">
        <Icon name="logo" />
        <span>{title}</span>
      </div>
      <nav aria-label="Sections">
        {sections.map(({ name, label }) => (
          <a
            key={name}
            href={routeTo(name)}
            aria-label={label}
            aria-description={name === "chat" && unread > 0 ? `${unread} unread` : name === "settings" && atRisk ? keyAtRisk : undefined}
            title={name === "settings" && atRisk ? keyAtRisk : undefined}
            aria-current={name === current.name ? "page" : undefined}
          >
            <Icon name={name} />
            <span class="label">{label}</span>
            {name === "chat" && unread > 0 && <span class="badge">{unread}</span>}
            {name === "settings" && atRisk && <span class="badge warn">!</span>}
          </a>
        ))}
      </nav>
      <a class="me" href={routeTo("members")}>
        <Avatar user={client.identity} />
        <span>
          <strong>{nameOf(client.identity)}</strong>
          {unnamed ? <small class="accent">Set your name</small> : <small class="role">{role}</small>}
        </span>
      </a>
      <Connection status={status} />
    </header>
  );
}

function Problem() {
  const text = problem.use();
  if (text === undefined) return null;
  return (
    <div class="toast">
      <span role="alert">{text}</span>
      <IconButton icon="close" label="Dismiss" onClick={() => problem.update(() => undefined)} />
    </div>
  );
}
