// The section about a proposal's actions: what is executed if it is accepted, who can veto, and the status.
import { api } from "../../../api/client";
import { useGet } from "../../../api/queries";
import type { Schemas } from "../../../api/types";
import { ActionButton } from "../../../components/form/action-button";
import { Await } from "../../../components/loading/await";
import { Section } from "../../../components/page/page";
import { formatTime } from "../../../i18n/dates";
import type { DisplayError } from "../../../i18n/errors";
import { messages } from "../../../i18n/messages";
import { formatRoles } from "../../../rules/role-names";
import { canManage } from "../../../rules/roles";
import { LoadingPlaceholder } from "../loading-placeholder";
import type { ProposalContext } from "../proposal-context";
import { ActionStatus } from "./action-status";
import { ActionText } from "./action-text";

const text = messages<typeof import("../../../i18n/actions.en.json")>("actions");

type State = Schemas["ProposalState"];
/** In these states the server has a status for each action. */
const EXECUTION_STATES: readonly State[] = ["CHALLENGE", "QUEUED", "EXECUTED", "EXECUTED_WITH_ERRORS", "EXPIRED"];
const UNDECIDED_STATES: readonly State[] = ["SIGNING", "PENDING", "ACTIVE", "TALLYING", "HELD", "DRAFT"];

interface Props {
  proposal: Schemas["Proposal"];
  context: ProposalContext;
  onChange(): void;
}

export default function ActionsSection({ proposal, context, onChange }: Props) {
  const { state, actions, timelock } = proposal;
  // Wait for the space's settings, which say who can veto.
  if (context.zone === undefined) {
    return <LoadingPlaceholder />;
  }
  return (
    <Section title={text(UNDECIDED_STATES.includes(state) ? "title.if" : "title")}>
      <div class="stack">
        <p>{introduction(proposal, context)}</p>
        {timelock?.predecessorId && (
          <p>
            {text("after")} <a href={`/p/${timelock.predecessorId}`}>{text("after.link")}</a>
          </p>
        )}
        {EXECUTION_STATES.includes(state) ? (
          <ExecutionList proposal={proposal} context={context} onChange={onChange} />
        ) : (
          <ol class="cards">
            {actions.map((action, i) => (
              <li key={i} class="card">
                <ActionText action={action} scale={proposal} />
              </li>
            ))}
          </ol>
        )}
      </div>
    </Section>
  );
}

function introduction({ state, veto, timelock }: Schemas["Proposal"], { vetoRoles, zone }: ProposalContext): string {
  if (UNDECIDED_STATES.includes(state)) {
    return vetoRoles.length > 0
      ? text("intro.open", { roles: formatRoles(vetoRoles, "disjunction") })
      : text("intro.open.no-veto");
  }
  if (state === "CHALLENGE" || state === "QUEUED") {
    return text("intro.waits", { time: formatTime(new Date(timelock?.eta ?? 0), zone ?? undefined) });
  }
  return text.find(`intro.${state}`) ?? text(veto ? "intro.vetoed" : "intro.never");
}

/** The status of each action. Admins can mark manual actions as done, and retry failed ones. */
export function ExecutionList({ proposal, context, onChange }: Props) {
  const { id } = proposal;
  const execution = useGet("/api/v1/proposals/{id}/execution", { path: { id } });
  const refresh = () => {
    execution.reload();
    onChange();
  };
  const isAdmin = canManage(context.role);
  return (
    <Await of={execution} fallback={<LoadingPlaceholder />}>
      {({ actions, state }) => (
        <>
          <ol class="cards">
            {actions.map((action) => (
              <li key={action.position} class="card stack">
                <ActionStatus
                  scale={proposal}
                  id={id}
                  action={action}
                  canMarkDone={isAdmin && isNextManualAction(action, actions) && isTimelockOver(proposal)}
                  zone={context.zone}
                  onChange={refresh}
                />
              </li>
            ))}
          </ol>
          {state === "EXECUTED_WITH_ERRORS" &&
            (isAdmin ? (
              <ActionButton
                kind="primary"
                errorText={describePredecessorError}
                onPress={() => api.post("/api/v1/proposals/{id}/execute", { path: { id } }).then(refresh)}
              >
                {text("retry")}
              </ActionButton>
            ) : (
              <p class="quiet">{text("retry.admins")}</p>
            ))}
        </>
      )}
    </Await>
  );
}

/** Manual actions are marked as done in their order. */
function isNextManualAction(action: Schemas["ExecutedAction"], all: readonly Schemas["ExecutedAction"][]): boolean {
  return action.action.kind === "MANUAL" && all.find(({ status }) => status !== "DONE") === action;
}

function isTimelockOver({ state, timelock }: Schemas["Proposal"]): boolean {
  const isWaiting = state === "QUEUED" || state === "EXECUTED_WITH_ERRORS";
  return isWaiting && timelock?.eta != null && new Date(timelock.eta) <= new Date();
}

/** Explains a `state-conflict` that is caused by waiting for another proposal. Null for other errors. */
function describePredecessorError(problem: DisplayError): string | null {
  const { extensions } = problem as { extensions?: Record<string, unknown> };
  return extensions?.["predecessorId"] ? text("retry.after") : null;
}
