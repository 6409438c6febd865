/** Strokes on a grid of 24 by 24. */
const paths = {
  logo: "M10.8 7.2 6.2 15.8M13.2 7.2l4.6 8.6M7.5 18h9M12 2.5a2.5 2.5 0 1 0 .01 0M5 15.5a2.5 2.5 0 1 0 .01 0M19 15.5a2.5 2.5 0 1 0 .01 0",
  chat: "M5 4h14a2 2 0 0 1 2 2v9a2 2 0 0 1-2 2h-8l-5 4v-4H5a2 2 0 0 1-2-2V6a2 2 0 0 1 2-2z",
  documents: "M6 3h8l5 5v13H6zM14 3v5h5M9 13h7M9 17h5",
  goals: "M4 4h4v16H4zM10 4h4v10h-4zM16 4h4v13h-4z",
  hub: "M3 12h4l3-7 4 14 3-7h4",
  members: "M9 4a3.5 3.5 0 1 0 .01 0M3 20v-1a5 5 0 0 1 5-5h2a5 5 0 0 1 5 5v1M16 4.5a3.5 3.5 0 0 1 0 6M18 14.5a5 5 0 0 1 3 4.5v1",
  import: "M12 15V4M7 9l5-5 5 5M4 15v5h16v-5",
  settings: "M4 7h9M17 7h3M4 17h3M11 17h9M15 5a2 2 0 1 0 .01 0M9 15a2 2 0 1 0 .01 0",
  messenger: "M6 3h3l2 5-2.5 1.5a11 11 0 0 0 6 6L16 13l5 2v3a3 3 0 0 1-3 3A15 15 0 0 1 3 6a3 3 0 0 1 3-3z",
  learn: "M2 9l10-5 10 5-10 5zM6 11.5V17c3 3 9 3 12 0v-5.5",
  agent: "M11 4l2 6 6 2-6 2-2 6-2-6-6-2 6-2zM19 3v4M17 5h4",
  edit: "M4 20l1-5L16 4l4 4L9 19zM14 6l4 4",
  reply: "M9 6l-5 5 5 5M4 11h10a6 6 0 0 1 6 6v1",
  smile: "M12 3a9 9 0 1 0 .01 0M9 10h.01M15 10h.01M8.5 14a4 4 0 0 0 7 0",
  clip: "M19 11l-7.5 7.5a4.5 4.5 0 0 1-6.4-6.4L13 4.2a3 3 0 0 1 4.3 4.3L9.5 16.3a1.5 1.5 0 0 1-2.1-2.1L14 7.5",
  search: "M11 4a7 7 0 1 0 .01 0M16 16l5 5",
  download: "M12 4v11M7 10l5 5 5-5M4 15v5h16v-5",
  image: "M3 5h18v14H3zM3 16l5-5 5 5 3-3 5 5M16 9h.01",
  microphone: "M12 3a3 3 0 0 1 3 3v5a3 3 0 0 1-6 0V6a3 3 0 0 1 3-3zM5 11a7 7 0 0 0 14 0M12 18v3",
  lock: "M5 11h14v10H5zM8 11V7a4 4 0 0 1 8 0v4",
  branch: "M7 3v18M17 4v4a5 5 0 0 1-5 5H7",
  more: "M5 11a1 1 0 1 0 .01 0M12 11a1 1 0 1 0 .01 0M19 11a1 1 0 1 0 .01 0",
  threads: "M4 5h16M7 9v7a2 2 0 0 0 2 2h2M7 11.5h4M14 11.5h6M14 18h6",
  plus: "M12 5v14M5 12h14",
  send: "M12 19V5M6 11l6-6 6 6",
  close: "M6 6l12 12M18 6 6 18",
  trash: "M4 7h16M9 7V4h6v3M6 7l1 13h10l1-13",
  left: "M14 6l-6 6 6 6",
  down: "M6 10l6 6 6-6",
  right: "M10 6l6 6-6 6",
  check: "M5 12.5l4.5 4.5L19 7.5",
  checks: "M2 12.5 6.5 17 15 7.5M12 16l1 1 9-9.5",
  bullets: "M9 6h11M9 12h11M9 18h11M4 6h.5M4 12h.5M4 18h.5",
  numbers: "M11 6h9M11 12h9M11 18h9M4 5l2-1v6M4 15a1.6 1.6 0 0 1 3 1l-3 4h3.5",
  quote: "M5 5v14M10 8h10M10 12h10M10 16h6",
  code: "M8 7l-5 5 5 5M16 7l5 5-5 5",
  codeBlock: "M3 4h18v16H3zM10 9l-3 3 3 3M14 9l3 3-3 3",
  link: "M10 14a4 4 0 0 0 6 0l3-3a4 4 0 0 0-6-6l-1 1M14 10a4 4 0 0 0-6 0l-3 3a4 4 0 0 0 6 6l1-1",
  table: "M3 5h18v14H3zM3 10h18M9 5v14M15 5v14",
  history: "M4 12a8 8 0 1 0 2.5-5.8L4 8.5M4 4v4.5h4.5M12 8v4.5l3 2",
  undo: "M8 5 4 9l4 4M4 9h10a5 5 0 0 1 0 10h-3",
  redo: "M16 5l4 4-4 4M20 9H10a5 5 0 0 0 0 10h3",
};

export type IconName = keyof typeof paths;

export function Icon({ name }: { name: IconName }) {
  return (
    <svg class="icon" viewBox="0 0 24 24" aria-hidden="true">
      <path d={paths[name]} />
    </svg>
  );
}
