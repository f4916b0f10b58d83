import type { Schemas } from "../api/types";
import { Picture } from "../components/picture/picture";
import { SpaceFilesProvider } from "./space-files-provider";

type Space = Pick<Schemas["Space"], "id" | "visibility" | "logo">;

/** The logo of a space. It is decorative, because the name is always next to it. */
export default function SpaceLogo({ space }: { space: Space }) {
  return space.logo ? (
    <SpaceFilesProvider space={space}>
      <span class="space-logo" aria-hidden="true">
        <Picture of={space.logo} alt="" sizes="4rem" />
      </span>
    </SpaceFilesProvider>
  ) : null;
}
