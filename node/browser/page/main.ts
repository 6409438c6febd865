// The shared styles come first, so that those of a section override them.
import "./styles/base.css";
import "./styles/shell.css";
import "./styles/chat.css";
import "./styles/documents.css";
import "./styles/sections.css";
import "./styles/narrow.css";
import "./styles/print.css";
import { type ComponentChild, h, render } from "preact";
import { Account } from "../src/account.ts";
import { isLink } from "../src/link.ts";
import { start } from "../src/start.ts";
import { reportPower } from "./agents/power.ts";
import { App } from "./app.tsx";
import { keepFields } from "./drafts.ts";
import { followOwnLinks } from "./navigation.ts";
import { CopyDeleted, takeDeletedCopy } from "./outside.tsx";
import { AwaitingAdmission, StartFailure } from "./screens.tsx";
import { noteDepartures } from "./spaces/way-back.tsx";
import { nameSpaceInAddresses } from "./state.ts";

function show(content: ComponentChild): void {
  const root = document.getElementById("app") ?? document.body;
  render(null, root);
  root.replaceChildren();
  render(content, root);
}

async function main(): Promise<void> {
  let account: Account | undefined;
  const followPastedLink = () => isLink(location.hash) && location.reload();
  addEventListener("hashchange", followPastedLink);
  try {
    const deleted = takeDeletedCopy();
    if (deleted !== null) return show(h(CopyDeleted, { name: deleted }));
    account = await Account.open();
    let shown = false;
    const client = await start(account, (waiting) => {
      if (!shown) show(h(AwaitingAdmission, { waiting }));
      shown = true;
    });
    removeEventListener("hashchange", followPastedLink); // App closes the space first
    nameSpaceInAddresses(client.spaceID);
    noteDepartures(client.spaceID);
    keepFields(client);
    followOwnLinks();
    show(h(App, { client }));
    void reportPower(client);
  } catch (error) {
    show(h(StartFailure, { error, account }));
  }
}

void main();
