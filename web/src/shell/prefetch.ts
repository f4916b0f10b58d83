// Prefetches the data and the first picture of a page while its code is still loading.
import { account } from "../api/account/session";
import { prefetch } from "../api/queries";
import { COVER_SIZES, preloadPicture } from "../components/picture/preload";
import { formatTime } from "../i18n/dates";
import type { PageProps } from "./router";

/** A picture within the first 600 characters may be above the fold. */
const EARLY_PICTURE = /^.{0,600}?\]\(\/images\/([\w-]+)/s;

export async function prefetchProposal({ id = "" }: PageProps["params"]): Promise<void> {
  // Warm up date formatting, which is slow the first time, while the browser waits for the page's code.
  setTimeout(() => formatTime(new Date()));
  const proposal = await prefetch("/api/v1/proposals/{id}", { path: { id } });
  // Members can be in a private space, whose pictures need signed addresses.
  if (proposal && account.value === null) {
    preloadPicture(EARLY_PICTURE.exec(proposal.body)?.[1]);
  }
}

export async function prefetchSpace({ slug = "" }: PageProps["params"]): Promise<void> {
  const space = (await prefetch("/api/v1/spaces/{idOrSlug}/overview", { path: { idOrSlug: slug } }))?.space;
  if (space && space.visibility !== "PRIVATE") {
    preloadPicture(space.cover, COVER_SIZES);
  }
}
