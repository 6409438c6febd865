// Follows the links that users have written. One to this page stays in this tab, since a second could not open the store.

/** Returns the part of an address from `#/` on, if it leads to this page. */
export function routeIn(href: string): string | undefined {
  const { origin, pathname, hash } = new URL(href, location.href);
  const page = (path: string) => path.replace(/index\.html$/, "");
  return origin === location.origin && page(pathname) === page(location.pathname) && hash.startsWith("#/") ? hash : undefined;
}

export function openLink(href: string): void {
  const route = routeIn(href);
  if (route) location.hash = route;
  else open(href, "_blank", "noopener,noreferrer");
}

export function followOwnLinks(): void {
  addEventListener("click", (event) => {
    const link = event.target instanceof Element ? event.target.closest<HTMLAnchorElement>("a[href][target=_blank]") : null;
    if (!link || link.isContentEditable || !routeIn(link.href)) return;
    event.preventDefault();
    openLink(link.href);
  });
}
