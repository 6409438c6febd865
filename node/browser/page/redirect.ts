// A screen may replace the address by a more exact one, such as a section's by that of its first item. It does so in an effect or
// after a request, and the user may have gone elsewhere by then. So it replaces only the address for which it was rendered.
import { createContext } from "preact";
import { useCallback, useContext } from "preact/hooks";
import { parseAddress, staysIn } from "../src/address.ts";
import { useSpace } from "./state.ts";

/** The route from which the section's properties come. The address bar may be ahead of it. */
export const RenderedRoute = createContext("");

/** The returned function changes with the route, so an effect that depends on it runs again. */
export function useRedirect(): (address: string) => void {
  const { spaceID } = useSpace().client;
  const route = useContext(RenderedRoute);
  return useCallback(
    (address) => {
      if (staysIn(spaceID, location.hash) && parseAddress(location.hash).route === route) location.replace(address);
    },
    [spaceID, route],
  );
}
