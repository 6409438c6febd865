// The space's title in the sidebar, which opens the list of the user's spaces.
import { useEffect, useRef, useState } from "preact/hooks";
import { Icon } from "../icons.tsx";
import { usePolling } from "../polling.ts";
import { routeTo, useSpace } from "../state.ts";
import { count, IconButton } from "../widgets.tsx";
import { Founding } from "./founding.tsx";
import { knownSpaces, refreshSpaces, useFreshSpaces } from "./known.ts";
import { hasNews, isWaiting } from "./marks.ts";
import { addressOf, News } from "./news.tsx";

const pollMs = 10_000;

/** How old the servers' answers may get while only the badge shows them. */
const badgeAgeMs = 60_000;

export function Switcher({ title }: { title: string }) {
  const { client } = useSpace();
  const [open, setOpen] = useState(false);
  usePolling(pollMs, () => () => refreshSpaces(client, badgeAgeMs), [client]);
  const others = knownSpaces.use().filter(({ id }) => id !== client.spaceID);
  const waiting = others.filter(isWaiting).length;
  const withNews = others.filter(hasNews).length;
  const marks = [waiting > 0 && `You are needed in ${count(waiting, "other space")}`, withNews > 0 && `News in ${count(withNews, "other space")}`];
  const description = ["Switch spaces", ...marks].filter(Boolean).join(". ");
  return (
    <>
      <div class="brand">
        <button aria-haspopup="dialog" title={description} onClick={() => setOpen(true)}>
          <Icon name="logo" />
          <span class="label">{title}</span>
          {waiting + withNews > 0 && <span class={waiting > 0 ? "news-dot waiting" : "news-dot"} />}
          <Icon name="down" />
        </button>
      </div>
      {open && <SpaceList onClose={() => setOpen(false)} />}
    </>
  );
}

function SpaceList({ onClose }: { onClose: () => void }) {
  const { client } = useSpace();
  const spaces = useFreshSpaces(client);
  const dialog = useRef<HTMLDialogElement>(null);
  useEffect(() => dialog.current?.showModal(), []);
  const close = () => dialog.current?.close();
  return (
    <dialog ref={dialog} class="question-dialog switcher" aria-labelledby="switcher-title" onClose={onClose}>
      <div class="heading">
        <h2 id="switcher-title">Your spaces</h2>
        <IconButton icon="close" label="Close" onClick={close} />
      </div>
      <ul class="rows" aria-label="Your spaces">
        {spaces.map((space) => (
          <li key={space.id}>
            {space.id === client.spaceID ? (
              <>
                <div>
                  <strong>{space.name}</strong>
                </div>
                <span class="chip">In this tab</span>
              </>
            ) : (
              <a href={addressOf(space)}>
                <span>
                  <strong>{space.name}</strong>
                  <News space={space} />
                </span>
                <Icon name="right" />
              </a>
            )}
          </li>
        ))}
      </ul>
      <Founding />
      <p class="muted">
        Join, drop or remove a space under{" "}
        <a href={routeTo("settings")} onClick={close}>
          Settings
        </a>
        . There its founder can also rename or delete the open one.
      </p>
    </dialog>
  );
}
