import { messages } from "../../../i18n/messages";
import type { PageProps } from "../../../shell/router";
import { SpaceLayout } from "../layout";
import { ChangeLog } from "./change-log";
import { ModerationLog } from "./moderation-log";

const text = messages<typeof import("../../../i18n/space-log.en.json")>("space-log");

/** The log of a space: who changed what, or with `?of=moderation` what moderators did. */
export default function LogPage({ params: { slug = "" }, query }: PageProps) {
  const isModeration = query.get("of") === "moderation";
  return (
    <SpaceLayout slug={slug} tab="log">
      {({ space }) =>
        isModeration ? (
          <ModerationLog spaceId={space.id} more={<a href={`/s/${slug}/log`}>{text("changes")}</a>} />
        ) : (
          <ChangeLog space={space} query={query} more={<a href={`/s/${slug}/log?of=moderation`}>{text("title")}</a>} />
        )
      }
    </SpaceLayout>
  );
}
