import { account } from "../api/account/session";
import { askEarly } from "../api/use";
import { COVER_SIZES, preloadPicture } from "../parts/picture/preload";
import { formatTime } from "../words/dates";
import type { PageProps } from "./router";

/** A picture that stands this early in a text can be in view. */
const EARLY_PICTURE = /^.{0,600}?\]\(\/images\/([\w-]+)/s;

/** Asks for a proposal, and for a picture at the beginning of its text. */
export async function askForProposal({ id = "" }: PageProps["params"]): Promise<void> {
  // The page has dates, and the first one takes long. Until its files are there, the browser has nothing else to do.
  setTimeout(() => formatTime(new Date()));
  const proposal = await askEarly("/api/v1/proposals/{id}", { path: { id } });
  // Members can be in a private space, whose pictures need signed addresses.
  if (proposal && account.value === null) {
    preloadPicture(EARLY_PICTURE.exec(proposal.body)?.[1]);
  }
}

/** Asks for a space and its cover. */
export async function askForSpace({ slug = "" }: PageProps["params"]): Promise<void> {
  const space = await askEarly("/api/v1/spaces/{idOrSlug}", { path: { idOrSlug: slug } });
  if (space && space.visibility !== "PRIVATE") {
    preloadPicture(space.cover, COVER_SIZES);
  }
}
