// The scope of a delegation (space, topic or proposal): its label, comparison, and form in a URL.
import { useGet } from "../../api/queries";
import type { Schemas } from "../../api/types";
import { messages } from "../../i18n/messages";

const text = messages<typeof import("../../i18n/delegation.en.json")>("delegation");

export type DelegationScope = Schemas["DelegationScope"];

export function ScopeName({ of }: { of: DelegationScope }) {
  if (of.kind === "PROPOSAL") {
    return <ProposalName id={of.proposalId ?? ""} />;
  }
  return <>{of.kind === "TOPIC" ? text("for.topic", { topic: of.topic ?? "" }) : text("for.space")}</>;
}

function ProposalName({ id }: { id: string }) {
  const { data, problem } = useGet("/api/v1/proposals/{id}", { path: { id } });
  if (data === null) {
    return <>{problem ? text("for.proposal") : "\u00a0"}</>;
  }
  const title = <a href={`/p/${id}`}>{data.title}</a>;
  return <>{text.with(data.runoffProposalId ? "for.rounds" : "for.this", { title })}</>;
}

export function isSameScope(one: DelegationScope, other: DelegationScope): boolean {
  return (
    one.kind === other.kind &&
    (one.topic ?? "").toLowerCase() === (other.topic ?? "").toLowerCase() &&
    (one.proposalId ?? "") === (other.proposalId ?? "")
  );
}

/** The query string that presets this scope in the form. */
export function scopeToQuery({ kind, topic, proposalId }: DelegationScope): string {
  const query = new URLSearchParams();
  if (kind === "TOPIC") {
    query.set("topic", topic ?? "");
  } else if (kind === "PROPOSAL") {
    query.set("proposal", proposalId ?? "");
  }
  return `${query}` && `?${query}`;
}

/** Defaults to the whole space. */
export function scopeFromQuery(query: URLSearchParams): DelegationScope {
  const [topic, proposalId] = [query.get("topic"), query.get("proposal")];
  if (proposalId) {
    return { kind: "PROPOSAL", proposalId };
  }
  return topic ? { kind: "TOPIC", topic } : { kind: "SPACE" };
}
