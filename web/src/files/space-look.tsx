import type { Schemas } from "../api/types";
import { Picture } from "../parts/picture/picture";
import { COVER_SIZES } from "../parts/picture/preload";
import { FilesOf } from "./files-of";

type Space = Pick<Schemas["Space"], "id" | "visibility" | "logo" | "cover">;

/** The logo of a space, if it has one. Its name stands beside it. */
export function SpaceLogo({ space }: { space: Space }) {
  return space.logo ? (
    <FilesOf space={space}>
      <span class="space-logo" aria-hidden="true">
        <Picture of={space.logo} alt="" sizes="4rem" />
      </span>
    </FilesOf>
  ) : null;
}

/** How a space greets: its cover, with the logo at its foot. */
export function SpaceLook({ space }: { space: Space }) {
  return space.cover || space.logo ? (
    <div class="space-look">
      {space.cover && (
        <FilesOf space={space}>
          <div class="cover">
            <Picture of={space.cover} alt="" sizes={COVER_SIZES} />
          </div>
        </FilesOf>
      )}
      <SpaceLogo space={space} />
    </div>
  ) : null;
}
