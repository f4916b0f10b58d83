import { useEffect, useState } from "preact/hooks";
import { useGet } from "../../../api/queries";
import { ChoiceGroup, Field } from "../../../components/form/field";
import { messages } from "../../../i18n/messages";

const text = messages<typeof import("../../../i18n/write.en.json")>("write");

const DEBOUNCE_MS = 300;

/** Searches a member by name, and submits their id as `userId`. */
export function MemberField({ spaceId }: { spaceId: string }) {
  const [typed, setTyped] = useState("");
  const [search, setSearch] = useState("");
  useEffect(() => {
    const timer = setTimeout(() => setSearch(typed.trim()), DEBOUNCE_MS);
    return () => clearTimeout(timer);
  }, [typed]);
  const { data } = useGet(search === "" ? null : "/api/v1/spaces/{idOrSlug}/members", {
    path: { idOrSlug: spaceId },
    query: { q: search, limit: 5 },
  });
  return (
    <>
      <Field
        name="member"
        label={text("member")}
        type="search"
        autocomplete="off"
        required
        value={typed}
        onInput={({ currentTarget }) => setTyped(currentTarget.value)}
      />
      <div role="status">
        {data && data.items.length === 0 && <p>{text("member.none")}</p>}
        {data && data.items.length > 0 && (
          <ChoiceGroup
            key={search}
            name="userId"
            label={text("member.who")}
            value={data.items.length === 1 ? data.items.map(({ userId }) => userId) : []}
            options={data.items.map(({ userId, displayName, handle }) => ({
              value: userId,
              label: displayName,
              hint: `@${handle}`,
            }))}
          />
        )}
      </div>
    </>
  );
}
