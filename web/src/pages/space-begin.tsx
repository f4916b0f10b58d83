import "../common";
import { OwnPage } from "../account/own-page";
import { useMembership } from "../api/membership";
import type { Schemas } from "../api/types";
import { useGet } from "../api/use";
import { Show } from "../parts/loading/loaded";
import { Skeleton } from "../parts/loading/skeleton";
import { Notice } from "../parts/page/notice";
import { Page } from "../parts/page/page";
import { runs } from "../rules/roles";
import type { PageProps } from "../shell/router";
import { words } from "../words/words";
import { Invite } from "./space-begin/invite";
import { ShareLink } from "./space-begin/share-link";

const text = words<typeof import("../words/space-begin.en.json")>("space-begin");

/** The first steps in a space that was just founded: invite people, write the first proposal. */
export default function SpaceBegin({ params: { slug = "" } }: PageProps) {
  return <OwnPage title={text("guest")}>{() => <Begin slug={slug} />}</OwnPage>;
}

function Begin({ slug }: { slug: string }) {
  const space = useGet("/api/v1/spaces/{idOrSlug}", { path: { idOrSlug: slug } });
  return (
    <Page
      title={space.data ? text("title", { space: space.data.name }) : "\u00a0"}
      lead={text("lead")}
      above={<a href={`/s/${slug}`}>{text("to-space")}</a>}
      narrow
    >
      <Show of={space} waiting={<Skeleton rows={6} lines={3} />}>
        {(found) => <Steps space={found} />}
      </Show>
    </Page>
  );
}

function Steps({ space }: { space: Schemas["Space"] }) {
  const { member, isKnown } = useMembership(space.id);
  if (!isKnown) {
    return <Skeleton rows={6} lines={3} />;
  }
  return (
    <ol class="steps below">
      {runs(member?.role) && (
        <li>
          <h2>{text("invite")}</h2>
          <p class="quiet">{text("invite.hint")}</p>
          {space.joinWithoutWeight && (
            <Notice icon="vote">
              <p>
                {text("weights")} <a href={`/s/${space.slug}/settings/weights`}>{text("weights.action")}</a>
              </p>
            </Notice>
          )}
          <ShareLink space={space} />
          <Invite space={space} />
        </li>
      )}
      <li>
        <h2>{text("write")}</h2>
        <p class="quiet">{text("write.hint")}</p>
        <p class="row">
          <a class="button" href={`/write?space=${space.slug}`}>
            {text("write.action")}
          </a>
        </p>
      </li>
      <li>
        <h2>{text("rules")}</h2>
        <p class="quiet">{text("rules.hint")}</p>
        <p class="row">
          <a class="button" href={`/s/${space.slug}/rules`}>
            {text("rules.action")}
          </a>
        </p>
      </li>
    </ol>
  );
}
