import { useGet } from "../../../api/queries";

/** A link to a proposal, with its title. */
export function ProposalLink({ id }: { id: string }) {
  const { data } = useGet("/api/v1/proposals/{id}", { path: { id } });
  return (
    <a href={`/p/${id}`}>
      <bdi>{data?.title ?? "…"}</bdi>
    </a>
  );
}
