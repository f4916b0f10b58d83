import type { ComponentChildren } from "preact";
import type { Schemas } from "../../api/types";
import { Avatar } from "../../components/picture/avatar";
import { Badge } from "../../components/text/badge";
import SpaceLogo from "../../files/space-logo";
import { formatDate } from "../../i18n/dates";
import { messages } from "../../i18n/messages";
import { shortAddress } from "../../i18n/names";
import { OfficialBadge } from "./official-badge";

const text = messages<typeof import("../../i18n/spaces.en.json")>("spaces");

interface Props {
  space: Schemas["Space"];
  /** The user's role and weight. Without it, the card says how to join. */
  children?: ComponentChildren;
}

/** A space in a list, with the facts that distinguish it from an imitation: URL, token, size and age. */
export function SpaceCard({ space, children }: Props) {
  const { id, slug, name, token, members } = space;
  return (
    <div class="card space-card">
      <div class="space-card-head">
        {space.logo ? <SpaceLogo space={space} /> : <Avatar id={id} name={name} />}
        <div>
          <h3>
            <a href={`/s/${slug}`} dir="auto">
              {name}
            </a>
          </h3>
          <bdi class="quiet small" dir="ltr">
            /s/{slug}
          </bdi>
        </div>
        <OfficialBadge space={space} />
      </div>
      {space.about && (
        <p class="two-lines" dir="auto">
          {space.about}
        </p>
      )}
      <div class="facts">
        {space.closed && <Badge>{text("closed")}</Badge>}
        {token && (
          <span title={token.contract}>
            <bdi>{space.weightUnit}</bdi> <bdi dir="ltr">{shortAddress(token.contract)}</bdi>
          </span>
        )}
        {members !== undefined && <span>{text(token ? "followers" : "members", { count: members })}</span>}
        <span>{text("since", { date: formatDate(new Date(space.createdAt)) })}</span>
        {children ?? (!space.closed && !token && <span>{text(`joining.${space.joining}`)}</span>)}
      </div>
    </div>
  );
}
