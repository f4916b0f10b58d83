import { useState } from "preact/hooks";
import { api } from "../../../api/client";
import { fieldProblem } from "../../../api/problem";
import { useGet } from "../../../api/queries";
import { Select } from "../../../components/form/field";
import { Form } from "../../../components/form/form";
import { SearchField } from "../../../components/list/search-field";
import { usePreviousWhileLoading } from "../../../components/loading/await";
import { PersonName } from "../../../connected/person";
import { messages } from "../../../i18n/messages";

const text = messages<typeof import("../../../i18n/secret.en.json")>("secret");
const MAX_TRUSTEES = 9;

interface Person {
  userId: string;
  displayName: string;
  handle: string;
}

interface Props {
  spaceId: string;
  /** Set when one trustee of a group is replaced. The others keep their seats. */
  replacing?: { userIds: readonly string[]; replaced: string; threshold: number };
  onAppointed(): void;
}

/** The form in which an admin appoints trustees, the members who share the key of secret votes. */
export function AppointTrusteesForm({ spaceId, replacing, onAppointed }: Props) {
  const [q, setQ] = useState("");
  const [chosen, setChosen] = useState<readonly Person[]>([]);
  const found = usePreviousWhileLoading(
    useGet("/api/v1/spaces/{idOrSlug}/members", { path: { idOrSlug: spaceId }, query: { q, limit: 10 } }),
  );
  const isChosen = ({ userId }: Person) => chosen.some((one) => one.userId === userId);
  const listed = (found.data?.items ?? []).filter(({ userId }) => !replacing?.userIds.includes(userId));
  const offered = [...chosen.filter((one) => listed.every(({ userId }) => userId !== one.userId)), ...listed];
  const toggle = (one: Person) =>
    setChosen(
      isChosen(one) ? chosen.filter(({ userId }) => userId !== one.userId) : [...(replacing ? [] : chosen), one],
    );

  const minThreshold = Math.max(2, Math.floor(chosen.length / 2) + 1);
  const send = async (threshold: number) => {
    const ids = chosen.map(({ userId }) => userId);
    if (chosen.length < (replacing ? 1 : 2)) {
      throw fieldProblem(replacing ? "who" : "threshold", text(replacing ? "replace.who" : "name.too-few"));
    }
    const body = replacing
      ? {
          userIds: replacing.userIds.flatMap((id) => (id === replacing.replaced ? ids : id)),
          threshold: Math.max(replacing.threshold, Math.floor(replacing.userIds.length / 2) + 1),
        }
      : { userIds: ids, threshold };
    await api.put("/api/v1/spaces/{spaceId}/trustees", { path: { spaceId }, body });
    onAppointed();
  };
  return (
    <div class="stack">
      <p>
        {replacing ? text.with("replace.hint", { name: <PersonName id={replacing.replaced} /> }) : text("name.hint")}
      </p>
      <SearchField label={text("name.search")} value={q} onSearch={setQ} />
      <Form
        action={text(replacing ? "replace.send" : "name.send")}
        onSubmit={({ threshold }) => send(Number(threshold))}
      >
        <fieldset class="options">
          <legend>{text(replacing ? "replace.who" : "name.who")}</legend>
          {offered.map((one) => (
            <label key={one.userId} class="choice">
              <input
                type={replacing ? "radio" : "checkbox"}
                name="who"
                checked={isChosen(one)}
                disabled={!isChosen(one) && chosen.length >= MAX_TRUSTEES}
                onChange={() => toggle(one)}
              />
              <span dir="auto">{one.displayName}</span>
              <span class="quiet">@{one.handle}</span>
            </label>
          ))}
        </fieldset>
        {!replacing && (
          <Select key={minThreshold} name="threshold" label={text("name.threshold")} hint={text("name.threshold.hint")}>
            {Array.from({ length: Math.max(1, chosen.length - minThreshold + 1) }, (_, i) => (
              <option key={i} value={minThreshold + i}>
                {text("some-of", { needed: minThreshold + i, all: Math.max(2, chosen.length) })}
              </option>
            ))}
          </Select>
        )}
      </Form>
    </div>
  );
}
