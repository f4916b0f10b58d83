import { useListedSpace } from "../api/lookups";
import { lazy } from "../components/loading/lazy";

const SpaceLogo = lazy(() => import("../files/space-logo"), [], null, "at-once");

/** The logo and the name of a space on a card. It keeps its line while they load. */
export function SpaceLabel({ id }: { id: string }) {
  const space = useListedSpace(id);
  return (
    <>
      {space?.logo && <SpaceLogo space={space} />}
      {space?.name ?? "\u00a0"}
    </>
  );
}
