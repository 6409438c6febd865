// The parts of the editor's views that the panels read. node/internal/apps/editor/doc.go has them in full.
import type { Link } from "../records/links.tsx";
import type { Hint } from "../views.ts";

export interface Section {
  section: Uint8Array;
  title: string;
  level: number;
  locks: { lock: Uint8Array; holder: Uint8Array }[];
}

export interface Comment {
  comment: Uint8Array;
  author: Uint8Array;
  text: string;
  resolved: boolean;
  block: Uint8Array | null;
  quote: string;
  ends?: Uint8Array;
}

interface Titled {
  title: string;
  author: Uint8Array;
}

export interface Suggestion extends Titled {
  suggestion: Uint8Array;
  status: "open" | "accepted" | "rejected" | "superseded";
}

export interface Branch extends Titled {
  branch: Uint8Array;
  status: "open" | "merged" | "rejected" | "conflict";
  changes: number;
  unmerged: number;
  reviews: { review: Uint8Array; author: Uint8Array; verdict: "approve" | "request_changes"; text: string }[];
}

export interface Version extends Titled {
  version: Uint8Array;
}

/** The lists in `view_document`. */
export interface Parts {
  sections: Section[];
  comments: Comment[];
  suggestions: Suggestion[];
  branches: Branch[];
  versions: Version[];
  links: Link[];
  hints: Hint[];
}

/** An item of `compare_versions`. */
export interface Change {
  block: Uint8Array;
  type: string;
  change: "removed" | "added" | "edited" | "formatted" | "moved";
  before: string;
  after: string;
}

export interface SharedCaret {
  user: Uint8Array;
  document: Uint8Array;
  caret: string;
}

declare module "../views.ts" {
  interface DocumentCard {
    open_comments: number;
    open_suggestions: number;
    open_branches: number;
  }
  interface Views {
    view_carets: { carets: SharedCaret[] };
  }
}
