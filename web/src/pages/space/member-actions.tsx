// The buttons for members in a space's header: write a proposal, delegate, leave.
import { api } from "../../api/client";
import { ButtonLink } from "../../components/form/button";
import { confirm } from "../../components/overlay/dialog";
import { Menu } from "../../components/overlay/menu";
import { toast } from "../../components/overlay/toast";
import { Icon } from "../../components/picture/icon";
import { describeError } from "../../i18n/errors";
import { messages } from "../../i18n/messages";
import { isAtLeast } from "../../rules/roles";
import { navigate } from "../../shell/router";
import type { SpaceContext } from "./space-context";

const text = messages<typeof import("../../i18n/space.en.json")>("space");

export function canPropose({ space, member, settings }: SpaceContext): boolean {
  return !space.closed && isAtLeast(member?.role, settings.settings.proposing.role ?? "MEMBER");
}

export function MemberActions({ context, reload }: { context: SpaceContext; reload(): void }) {
  const { space, kind } = context;
  return (
    <>
      {canPropose(context) ? (
        <ButtonLink kind="primary" label={text("write")} href={`/write?space=${space.slug}`} />
      ) : (
        !space.closed && <a href={`/s/${space.slug}/rules`}>{text("write.not")}</a>
      )}
      {kind.actions.proposals}
      <Menu label={text("more")} button={<Icon name="more" />}>
        {kind.menuItems}
        <li>
          <button type="button" onClick={() => leave(context, reload)}>
            {text(kind.texts.leave)}
          </button>
        </li>
      </Menu>
    </>
  );
}

async function leave({ space, kind }: SpaceContext, reload: () => void): Promise<void> {
  const title = text("leave.title", { space: space.name });
  const body = <p>{text(kind.texts.leaveHint)}</p>;
  if (!(await confirm({ title, body, action: text(kind.texts.leave), isDangerous: true }))) {
    return;
  }
  try {
    await api.post("/api/v1/spaces/{idOrSlug}/leave", { path: { idOrSlug: space.id } });
    toast(text("left", { space: space.name }));
    await (space.visibility === "PRIVATE" ? navigate("/spaces") : reload());
  } catch (problem) {
    toast(describeError(problem as Error), "danger");
  }
}
