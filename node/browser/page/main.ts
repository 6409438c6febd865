import { type ComponentChild, h, render } from "preact";
import { start } from "../src/start.ts";
import { App } from "./app.tsx";
import { StartFailure } from "./screens.tsx";
import "./styles/base.css";
import "./styles/shell.css";
import "./styles/chat.css";
import "./styles/documents.css";
import "./styles/sections.css";

function show(content: ComponentChild): void {
  const root = document.getElementById("app") ?? document.body;
  root.replaceChildren();
  render(content, root);
}

start().then(
  (client) => show(h(App, { client })),
  (error: unknown) => show(h(StartFailure, { error })),
);
