import { type ComponentChildren, createContext } from "preact";
import { useContext } from "preact/hooks";
import { useGet } from "../../../api/queries";
import { useRecentSpaceOverview } from "../../../api/space-overview";
import { Await } from "../../../components/loading/await";
import { Skeleton } from "../../../components/loading/skeleton";
import type { SpaceFacts } from "./item-values";

export const SpaceFactsContext = createContext<SpaceFacts | null>(null);

/** For components inside of `WithSpaceFacts`. */
export const useSpaceFacts = () => useContext(SpaceFactsContext) as SpaceFacts;

interface WithSpaceFactsProps {
  spaceId: string;
  children(facts: SpaceFacts): ComponentChildren;
}

/** Loads a space's settings and electorate size, which determine agenda items' rules, and provides them as context. */
export function WithSpaceFacts({ spaceId, children }: WithSpaceFactsProps) {
  const overview = useRecentSpaceOverview(spaceId);
  const size = useGet("/api/v1/spaces/{idOrSlug}/electorate", { path: { idOrSlug: spaceId } });
  return (
    <Await
      of={{ ...overview, data: size.data || size.problem ? overview.data : null }}
      fallback={<Skeleton rows={3} lines={1} />}
    >
      {({ space, settings: { settings } }) => {
        const facts = { space, settings, size: size.data };
        return <SpaceFactsContext.Provider value={facts}>{children(facts)}</SpaceFactsContext.Provider>;
      }}
    </Await>
  );
}
