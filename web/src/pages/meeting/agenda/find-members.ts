import { api } from "../../../api/client";
import { withDistinctNames } from "../register/people-search";

/** Searches the members of a space by name. "signing-in" omits members without a mail address. */
export async function findMembers(spaceId: string, q: string, among: "all" | "signing-in") {
  const { data } = await api.get("/api/v1/spaces/{idOrSlug}/members", {
    path: { idOrSlug: spaceId },
    query: { q, limit: 20 },
  });
  return withDistinctNames(
    data.items.flatMap(({ userId: id, displayName: name, handle, addressless }) =>
      addressless && among !== "all" ? [] : { id, name, handle },
    ),
  );
}
