import { useGet } from "../../../api/queries";
import { ChoiceGroup, Field, Select } from "../../../components/form/field";
import { messages } from "../../../i18n/messages";
import type { DelegationScope } from "../scope";

const text = messages<typeof import("../../../i18n/delegation.en.json")>("delegation");
const KINDS = ["SPACE", "TOPIC", "PROPOSAL"] as const;

interface Props {
  spaceId: string;
  scope: DelegationScope;
  onChange(scope: DelegationScope): void;
}

/** The fields for a delegation's scope: space, topic or proposal. Suggestions come from the newest proposals. */
export function ScopeFields({ spaceId, scope, onChange }: Props) {
  const newest = useGet("/api/v1/proposals", { query: { spaceId, limit: 100 } });
  const proposals = newest.data?.items ?? [];
  const topics = [...new Set(proposals.flatMap(({ labels }) => labels))].sort();
  // A delegation applies only to votes that have not started yet.
  const upcomingProposals = proposals.filter(
    ({ id, state }) => state === "PENDING" || state === "SIGNING" || id === scope.proposalId,
  );
  const change = (event: Event) => {
    const { name, value } = event.target as HTMLInputElement;
    if (name === "kind") {
      onChange({
        kind: value as DelegationScope["kind"],
        ...(value === "PROPOSAL" && upcomingProposals[0] && { proposalId: upcomingProposals[0].id }),
      });
    } else if (name === "topic") {
      onChange({ kind: "TOPIC", topic: value.trim() });
    } else {
      onChange({ kind: "PROPOSAL", proposalId: value });
    }
  };
  const kinds = KINDS.filter((kind) => kind !== "PROPOSAL" || upcomingProposals.length > 0 || scope.kind === kind);
  return (
    <div class="stack" onChange={change}>
      <ChoiceGroup
        name="kind"
        label={text("what-for")}
        value={[scope.kind]}
        options={kinds.map((kind) => ({ value: kind, label: text(`kind.${kind}`) }))}
      />
      {scope.kind === "TOPIC" && (
        <>
          <Field
            name="topic"
            label={text("topic")}
            defaultValue={scope.topic ?? ""}
            list="topics"
            maxLength={40}
            required
          />
          <datalist id="topics">
            {topics.map((topic) => (
              <option key={topic} value={topic} />
            ))}
          </datalist>
        </>
      )}
      {scope.kind === "PROPOSAL" && (
        <Select name="proposal" label={text("proposal")} value={scope.proposalId ?? ""}>
          {upcomingProposals.map(({ id, title }) => (
            <option key={id} value={id}>
              {title}
            </option>
          ))}
        </Select>
      )}
    </div>
  );
}
