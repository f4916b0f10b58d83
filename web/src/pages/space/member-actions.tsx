// The buttons for members in a space's header: write a proposal, delegate, leave.
import { api } from "../../api/client";
import type { Schemas } from "../../api/types";
import { confirm } from "../../components/overlay/dialog";
import { Menu } from "../../components/overlay/menu";
import { toast } from "../../components/overlay/toast";
import { Icon } from "../../components/picture/icon";
import { describeError } from "../../i18n/errors";
import { messages } from "../../i18n/messages";
import { canManage, isAtLeast } from "../../rules/roles";
import { navigate } from "../../shell/router";
import type { SpaceContext } from "./space-context";

const text = messages<typeof import("../../i18n/space.en.json")>("space");

export function canPropose({ space, member, settings }: SpaceContext): boolean {
  return !space.closed && isAtLeast(member?.role, settings.settings.proposing.role ?? "MEMBER");
}

export function MemberActions({ context, reload }: { context: SpaceContext; reload(): void }) {
  const { space } = context;
  return (
    <>
      {canPropose(context) ? (
        <a class="button primary" href={`/write?space=${space.slug}`}>
          {text("write")}
        </a>
      ) : (
        !space.closed && <a href={`/s/${space.slug}/rules`}>{text("write.not")}</a>
      )}
      <NewMeetingLink {...context} />
      <Menu label={text("more")} button={<Icon name="more" />}>
        {!space.token && (
          <li>
            <a href={`/s/${space.slug}/vote/give`}>{text("give")}</a>
          </li>
        )}
        <li>
          <button type="button" onClick={() => leave(space, reload)}>
            {text(space.token ? "unfollow" : "leave")}
          </button>
        </li>
      </Menu>
    </>
  );
}

export function NewMeetingLink({ space, member }: SpaceContext) {
  return canManage(member?.role) && !space.closed && !space.token ? (
    <a class="button" href={`/s/${space.slug}/meetings/new`}>
      {text("meetings.new")}
    </a>
  ) : null;
}

async function leave(space: Schemas["Space"], reload: () => void): Promise<void> {
  const isPrivate = space.visibility === "PRIVATE";
  const rejoinHint = isPrivate ? "leave.private" : space.joining === "OPEN" ? "leave.open" : "leave.closed";
  const title = text("leave.title", { space: space.name });
  const body = <p>{text(space.token ? "leave.token" : rejoinHint)}</p>;
  if (!(await confirm({ title, body, action: text(space.token ? "unfollow" : "leave"), isDangerous: true }))) {
    return;
  }
  try {
    await api.post("/api/v1/spaces/{idOrSlug}/leave", { path: { idOrSlug: space.id } });
    toast(text("left", { space: space.name }));
    await (isPrivate ? navigate("/spaces") : reload());
  } catch (problem) {
    toast(describeError(problem as Error), "danger");
  }
}
