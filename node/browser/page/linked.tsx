import { splitLinks } from "./links.ts";
import { TargetLink, targetOf } from "./spaces/links.tsx";

function Address({ href }: { href: string }) {
  const target = targetOf(href);
  if (target) return <TargetLink target={target} />;
  return (
    <a href={href} target="_blank" rel="noopener noreferrer">
      {href}
    </a>
  );
}

/** A user's text, with its web and mail addresses as links. The address of an element shows as its title. */
export function Linked({ text }: { text: string }) {
  return <>{splitLinks(text).map((part) => (part.link ? <Address href={part.text} /> : part.text))}</>;
}
