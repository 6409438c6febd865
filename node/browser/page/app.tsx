import { useEffect, useErrorBoundary, useMemo, useState } from "preact/hooks";
import { parseAddress, staysIn } from "../src/address.ts";
import type { Client, Status } from "../src/client.ts";
import { hex } from "./bytes.ts";
import { Ringing } from "./call/ringing.tsx";
import { resumeAttaching } from "./chat/unsent.ts";
import { Locate } from "./elements.tsx";
import { IncompleteBanner } from "./incomplete.tsx";
import { namer, useNames } from "./names.ts";
import { NameBanner } from "./members/naming.tsx";
import { LeftBehindNotice } from "./members/upgrade.tsx";
import { useRoomTitles } from "./messenger/channels.tsx";
import { Outside, useReadmission } from "./outside.tsx";
import { RenderedRoute } from "./redirect.ts";
import { Elsewhere, Failed, Outdated, Starting } from "./screens.tsx";
import { Chat } from "./sections/chat.tsx";
import { Documents } from "./sections/documents.tsx";
import { Find } from "./sections/find.tsx";
import { Goals } from "./sections/goals.tsx";
import { Hub } from "./sections/hub.tsx";
import { Import } from "./sections/import.tsx";
import { Learn } from "./sections/learn.tsx";
import { Members } from "./sections/members.tsx";
import { Messenger } from "./sections/messenger.tsx";
import { Settings } from "./sections/settings.tsx";
import { Trash } from "./sections/trash.tsx";
import { UpdateNotice } from "./settings/updates.tsx";
import { Sidebar } from "./sidebar.tsx";
import { Fetching, useFetching } from "./spaces/fetching.tsx";
import { knownSpaces } from "./spaces/known.ts";
import { useStorageRelief } from "./spaces/pressure.ts";
import { Switching } from "./spaces/switching.tsx";
import { StallBanner } from "./stall.tsx";
import { explain, notice, problem, type Space, SpaceContext, useFragment, useReply, useStatus } from "./state.ts";
import { DeletionNotice } from "./trash/deletion.tsx";
import { LostSpace, TroubleBanner, useTrouble } from "./trouble.tsx";
import { UndoneNotice } from "./undone.tsx";
import type { Delegate, Names, Role, Views } from "./views.ts";
import { Empty, IconButton } from "./widgets.tsx";

const sections = [
  { name: "chat", label: "Chat", View: Chat },
  { name: "messenger", label: "Messenger", View: Messenger },
  { name: "documents", label: "Documents", View: Documents },
  { name: "goals", label: "Goals", View: Goals },
  { name: "hub", label: "Hub", View: Hub },
  { name: "learn", label: "Learn", View: Learn },
  { name: "search", label: "Find", View: Find },
  { name: "members", label: "Members", View: Members },
  { name: "import", label: "Import", View: Import },
  { name: "trash", label: "Trash", View: Trash },
  { name: "settings", label: "Settings", View: Settings },
] as const;

/** How long a user without a role is taken to be joining. */
const joiningMs = 10_000;

export function App({ client }: { client: Client }) {
  const status = useStatus(client);
  const fragment = useFragment();
  if (status && !staysIn(client.spaceID, fragment)) return <Switching key={fragment} client={client} status={status} fragment={fragment} />;
  if (status?.phase === "running") return <Running client={client} status={status} />;
  if (status?.phase === "elsewhere") return <Elsewhere client={client} />;
  if (status?.phase === "outdated") return <Outdated client={client} status={status} />;
  if (status?.phase === "failed") return <Failed client={client} why={status.problem ?? ""} />;
  return <Starting />;
}

function Running({ client, status }: { client: Client; status: Status }) {
  const access = useReply(client, "view_access", { limit: 200 });
  const delegates = useReply(client, "view_delegates", { limit: 200 })?.delegates;
  const names = useNames(client);
  const roomTitles = useRoomTitles(client);
  const isDeleted = status.ending === "deleted";
  const space = useMemo(() => {
    if (!access || access.role === "none") return undefined;
    const whole = spaceOf(client, access, names, roomTitles, delegates);
    return isDeleted ? { ...whole, canWrite: false, asReader: "In a deleted space", isAdmin: false } : whole;
  }, [client, access, names, roomTitles, delegates, isDeleted]);
  const name = knownSpaces.use().find(({ id }) => id === client.spaceID)?.name ?? client.spaceName;
  const [isFetching, endFetching] = useFetching(client);
  useReadmission(client, status, space !== undefined);
  const { section } = useSection();
  const [joining, setJoining] = useState(true);
  useEffect(() => {
    const timer = setTimeout(() => setJoining(false), space ? 0 : joiningMs);
    return () => clearTimeout(timer);
  }, [space === undefined]);
  useEffect(() => void resumeAttaching(client), [client]);
  useStorageRelief(client);
  const trouble = useTrouble(client, status);
  // The same element again is not rendered again, so a change of the status costs little.
  const content = useMemo(() => <Section />, []);
  const ringing = useMemo(() => <Ringing />, []);
  if (!access || isFetching === undefined) return <Starting />;
  const isRemoved = status.ending === "removed";
  const lacksCopy = !space || isFetching;
  if (lacksCopy && trouble && trouble !== "full") return <LostSpace client={client} loss={trouble} />;
  if (isFetching && !isRemoved) return <Fetching client={client} status={status} hasRole={space !== undefined} onEnd={endFetching} />;
  if (!space || isRemoved) return <Outside client={client} status={status} joining={joining} />;
  return (
    <SpaceContext.Provider value={space}>
      {/* To resume confirming would cure none of these, and would give up what the server has yet to get back. */}
      {trouble ? <TroubleBanner trouble={trouble} /> : <StallBanner status={status} />}
      <IncompleteBanner partial={access.partial === true} />
      <NameBanner />
      <div class="shell">
        <Sidebar title={access.space.title || name} status={status} sections={sections} current={section} />
        <main>
          {content}
          <DeletionNotice />
        </main>
        <UndoneNotice client={client} />
        <UpdateNotice status={status} />
        {ringing}
        <Notice />
        <LeftBehindNotice />
        <Problem />
      </div>
    </SpaceContext.Provider>
  );
}

function spaceOf(client: Client, access: Views["view_access"] & { role: Role }, names: Names, roomTitles: Space["roomTitles"], delegates: Delegate[] = []): Space {
  const { role, space, members, member_count } = access;
  const me = hex(access.me.user);
  return {
    client,
    role,
    sealed: space.sealed,
    epoch: Number(space.epoch),
    members,
    memberCount: member_count,
    delegates,
    canWrite: role !== "guest",
    asReader: "As a guest",
    isAdmin: role === "admin" || role === "owner",
    me: access.me.user,
    isDevice: me !== hex(client.identity),
    hasSuccession: (space.version ?? 0) >= 3,
    roomTitles,
    isMe: (user) => hex(user) === me,
    nameOf: namer(members, names, delegates, space.sealed),
  };
}

/** The route `open/ELEMENT` has no section until it has led to one. */
function useSection() {
  const { route } = parseAddress(useFragment());
  const [name, element = ""] = route.split("/");
  const section = name === "open" ? undefined : (sections.find((section) => section.name === name) ?? sections[0]);
  return { route, section, element };
}

function Section() {
  const { route, section, element } = useSection();
  const [error, reset] = useErrorBoundary() as [unknown, () => void];
  useEffect(reset, [section, element]);
  if (section && error !== undefined) {
    return (
      <Empty icon={section.name} title="This could not be shown">
        {explain(error)}
      </Empty>
    );
  }
  const View = section?.View ?? Locate;
  return (
    <RenderedRoute.Provider value={route}>
      <View element={element} />
    </RenderedRoute.Provider>
  );
}

function Notice() {
  const text = notice.use();
  const covered = problem.use() !== undefined;
  if (text === undefined || covered) return null;
  return (
    <div class="toast warning">
      <span role="status" aria-label="Notice">{text}</span>
      <IconButton icon="close" label="Dismiss" onClick={() => notice.update(() => undefined)} />
    </div>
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
