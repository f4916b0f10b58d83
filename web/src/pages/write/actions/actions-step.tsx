import type { Schemas } from "../../../api/types";
import { ActionButton } from "../../../components/form/action-button";
import { EmptyState } from "../../../components/list/empty-state";
import { messages } from "../../../i18n/messages";
import { formatRolesFrom } from "../../../rules/role-names";
import { isAtLeast, type Role } from "../../../rules/roles";
import { useStore } from "../../../store";
import { ActionText } from "../../proposal/actions/action-text";
import type { DraftSession, StepProps } from "../draft/draft-session";
import { stepPath } from "../step-list";
import { NewActionForm } from "./new-action-form";

const text = messages<typeof import("../../../i18n/write.en.json")>("write");

const MAX_ACTIONS = 10;

/** The optional step of a draft that edits its actions, which are executed if the proposal is accepted. */
export default function ActionsStep({ session, settings, member }: StepProps) {
  const { actions, spaceId } = useStore(session.proposal);
  const scale = member?.space ?? session.proposal.value;
  const minRole = (settings.proposing.actionsRole ?? "OWNER") as Role;
  const back = (
    <a class="button" href={stepPath(session.id, "check")}>
      {text("actions.back")}
    </a>
  );
  if (!isAtLeast(member?.role, minRole)) {
    return (
      <EmptyState icon="alert" title={text("actions.not", { roles: formatRolesFrom(minRole) })}>
        <p class="quiet">{text("actions.not.hint")}</p>
        {actions.length > 0 && (
          <ActionButton onPress={() => change(session, [])}>{text("actions.remove-all")}</ActionButton>
        )}
        {back}
      </EmptyState>
    );
  }
  return (
    <div class="stack">
      {actions.length > 0 && (
        <ol class="cards">
          {actions.map((action, i) => (
            <li key={i} class="card action-head">
              <div>
                <ActionText action={action} scale={scale} />
              </div>
              <ActionButton kind="small" onPress={() => change(session, without(session, i))}>
                {text("actions.remove")}
              </ActionButton>
            </li>
          ))}
        </ol>
      )}
      {actions.length < MAX_ACTIONS ? (
        <NewActionForm
          key={actions.length}
          spaceId={spaceId}
          scale={scale}
          onAdd={(action) => change(session, [...session.proposal.value.actions, action])}
        />
      ) : (
        <p>{text("actions.most", { count: MAX_ACTIONS })}</p>
      )}
      <p>{back}</p>
    </div>
  );
}

function without(session: DraftSession, at: number): Schemas["Action"][] {
  return session.proposal.value.actions.filter((_, i) => i !== at);
}

/** A timelock without actions would be refused. */
function change(session: DraftSession, actions: Schemas["Action"][]): Promise<void> {
  return session.save(actions.length > 0 ? { actions } : { actions: null, timelock: null });
}
