import { useState } from "preact/hooks";
import { api } from "../../../api/client";
import { Problem } from "../../../api/problem";
import { useGet } from "../../../api/queries";
import { Select } from "../../../components/form/field";
import { Form } from "../../../components/form/form";
import { SearchField } from "../../../components/list/search-field";
import { usePreviousWhileLoading } from "../../../components/loading/await";
import { messages } from "../../../i18n/messages";

const text = messages<typeof import("../../../i18n/secret.en.json")>("secret");
const MAX_TRUSTEES = 9;

interface Person {
  userId: string;
  displayName: string;
  handle: string;
}

/** The form by which an admin names trustees. */
export function NameTrustees({ spaceId, onNamed }: { spaceId: string; onNamed(): void }) {
  const [q, setQ] = useState("");
  const [chosen, setChosen] = useState<readonly Person[]>([]);
  const found = usePreviousWhileLoading(
    useGet("/api/v1/spaces/{idOrSlug}/members", { path: { idOrSlug: spaceId }, query: { q, limit: 10 } }),
  );
  const isChosen = ({ userId }: Person) => chosen.some((one) => one.userId === userId);
  const listed = found.data?.items ?? [];
  const offered = [...chosen.filter((one) => listed.every(({ userId }) => userId !== one.userId)), ...listed];
  const toggle = (one: Person) =>
    setChosen(isChosen(one) ? chosen.filter(({ userId }) => userId !== one.userId) : [...chosen, one]);

  const send = async (threshold: number) => {
    if (chosen.length < 2) {
      throw new Problem("malformed-request", 400, "", [
        { field: "threshold", rule: "", message: text("name.too-few") },
      ]);
    }
    await api.put("/api/v1/spaces/{spaceId}/trustees", {
      path: { spaceId },
      body: { userIds: chosen.map(({ userId }) => userId), threshold },
    });
    onNamed();
  };
  return (
    <div class="stack">
      <p>{text("name.hint")}</p>
      <SearchField label={text("name.search")} value={q} onSearch={setQ} />
      <Form action={text("name.send")} onSubmit={({ threshold }) => send(Number(threshold))}>
        <fieldset class="options">
          <legend>{text("name.who")}</legend>
          {offered.map((one) => (
            <label key={one.userId} class="choice">
              <input
                type="checkbox"
                checked={isChosen(one)}
                disabled={!isChosen(one) && chosen.length >= MAX_TRUSTEES}
                onChange={() => toggle(one)}
              />
              <span dir="auto">{one.displayName}</span>
              <span class="quiet">@{one.handle}</span>
            </label>
          ))}
        </fieldset>
        <Select name="threshold" label={text("name.threshold")} hint={text("name.threshold.hint")}>
          {Array.from({ length: Math.max(1, chosen.length - 1) }, (_, i) => (
            <option key={i} value={i + 2}>
              {text("some-of", { needed: i + 2, all: Math.max(2, chosen.length) })}
            </option>
          ))}
        </Select>
      </Form>
    </div>
  );
}
