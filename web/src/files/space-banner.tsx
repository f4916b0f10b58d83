// The logo and the cover picture of a space.
import type { Schemas } from "../api/types";
import { Picture } from "../components/picture/picture";
import { COVER_SIZES } from "../components/picture/preload";
import { SpaceFilesProvider } from "./space-files-provider";
import SpaceLogo from "./space-logo";

type Space = Pick<Schemas["Space"], "id" | "visibility" | "logo" | "cover">;

/** The cover, with the logo at its lower edge. */
export function SpaceBanner({ space }: { space: Space }) {
  return space.cover || space.logo ? (
    <div class="space-look">
      {space.cover && (
        <SpaceFilesProvider space={space}>
          <div class="cover">
            <Picture of={space.cover} alt="" sizes={COVER_SIZES} />
          </div>
        </SpaceFilesProvider>
      )}
      <SpaceLogo space={space} />
    </div>
  ) : null;
}
