// Saves all that the user can read in a space as one ZIP file, which begins at index.html.
import { useState } from "preact/hooks";
import { warnOfLeaving } from "../drafts.ts";
import type { Comment } from "../editor/views.ts";
import { saveAs } from "../files.ts";
import { maxListed } from "../messenger/views.ts";
import { readView } from "../read.ts";
import { report, type Space, tell, useSpace } from "../state.ts";
import type { DocumentCard } from "../views.ts";
import { count } from "../widgets.tsx";
import { Archive } from "./archive.ts";
import { bold, type Content, encodePath, fileLink, heading, list, paragraph, quote, table } from "./content.ts";
import { addConversations } from "./conversations.ts";
import { fetchPictures, fileName } from "./document.ts";
import { addCourses, addPlans } from "./records.ts";

async function addDocument({ client, nameOf }: Space, archive: Archive, { document, title }: DocumentCard): Promise<Content> {
  const view = (await client.read("view_document", { document, limit: maxListed })) as unknown as { content: Content; comments: Comment[] };
  const blocks = [heading(1, title), ...(view.content.content ?? [])];
  const folder = archive.reserve("documents", title);
  const images = new Map<string, string>();
  for (const [src, picture] of await fetchPictures(client, document, blocks)) {
    if (!picture) {
      archive.missing.push(`An image in ${title}: this browser could not get it`);
      continue;
    }
    const name = `image ${images.size + 1}.${picture.type.split("/")[1]}`;
    archive.addFile(`${folder}/${name}`, picture.data);
    images.set(src, encodePath(name));
  }
  if (view.comments.length > 0) blocks.push({ type: "horizontalRule" }, heading(2, "Comments"));
  for (const { author, text, resolved, quote: quoted } of view.comments) {
    blocks.push(...(quoted ? [quote(paragraph(quoted))] : []), paragraph(bold(nameOf(author)), `${resolved ? " · resolved" : ""}\n${text}`));
  }
  archive.addPage(`${folder}/document`, title, blocks, images);
  return paragraph(fileLink(title, `${folder}/document.html`));
}

async function addDocuments(space: Space, archive: Archive): Promise<Content[]> {
  const cards = (await readView(space.client, "view_documents", { limit: maxListed }))?.documents ?? [];
  if (cards.length >= maxListed) archive.missing.push(`Any documents before the newest ${maxListed}`);
  const links = [];
  for (const card of cards) links.push(await archive.attempt(`The document ${card.title}`, () => addDocument(space, archive, card)));
  return [heading(2, "Documents"), ...list(links.filter((link) => link !== undefined))];
}

const parts = { documents: addDocuments, "messages and files": addConversations, goals: addPlans, courses: addCourses };

async function saveSpace(space: Space, show: (part: string) => void): Promise<void> {
  const { client, members, nameOf } = space;
  const archive = new Archive();
  const title = (await readView(client, "view_access", { limit: 1 }))?.space.title || client.spaceName;
  const day = new Date().toISOString().slice(0, 10);
  const index = [heading(1, title), paragraph(`What ${nameOf(space.me)} could read on ${day}. Each page is here as HTML and as Markdown.`)];
  for (const [name, add] of Object.entries(parts)) {
    show(name);
    index.push(...((await archive.attempt(`The ${name}`, () => add(space, archive))) ?? []));
  }
  index.push(heading(2, "Members"), ...table(["Name", "Role", "About"], members.map(({ user, role, about }) => [nameOf(user), role, about])));
  const { missing } = archive;
  if (missing.length > 0) index.push(heading(2, "Missing from this archive"), ...list(missing.map((line) => paragraph(line))));
  archive.addPage("index", title, index);
  saveAs(`${fileName(title)} ${day}.zip`, archive.finish());
  if (missing.length > 0) tell(`The archive lacks ${count(missing.length, "item")}. Its index.html names them.`);
}

export function ExportSpace({ onBusy }: { onBusy?: (isBusy: boolean) => void }) {
  const space = useSpace();
  const [part, setPart] = useState<string>();
  const save = async () => {
    setPart("space");
    onBusy?.(true);
    warnOfLeaving(saveSpace, true);
    await saveSpace(space, setPart).catch((error) => report("export the space", error));
    warnOfLeaving(saveSpace, false);
    onBusy?.(false);
    setPart(undefined);
  };
  return (
    <>
      <p class="muted">
        One ZIP file with the documents, messages, files, tasks and courses that you can read, as HTML and Markdown. It is not encrypted, and
        includes your private rooms.
      </p>
      <p class="buttons">
        <button disabled={part !== undefined} onClick={() => void save()}>
          Export the space
        </button>
      </p>
      {part && <p class="muted" role="status">{`Collecting the ${part}…`}</p>}
    </>
  );
}
