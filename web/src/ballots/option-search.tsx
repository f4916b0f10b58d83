import { useState } from "preact/hooks";
import { useId } from "../components/form/use-id";
import { messages } from "../i18n/messages";

const text = messages<typeof import("../i18n/ballot.en.json")>("ballot");
const MAX_WITHOUT_SEARCH = 15;

/** A search field for long lists of options, and a predicate for the options that match. */
export function useOptionSearch(choices: readonly string[]) {
  const [typed, setTyped] = useState("");
  const id = useId();
  const wanted = typed.trim().toLocaleLowerCase();
  const field = choices.length > MAX_WITHOUT_SEARCH && (
    <div class="field">
      <label for={id}>{text("search")}</label>
      <input
        id={id}
        type="search"
        dir="auto"
        value={typed}
        onInput={(event) => setTyped(event.currentTarget.value)}
        // Enter would submit the ballot.
        onKeyDown={(event) => event.key === "Enter" && event.preventDefault()}
      />
    </div>
  );
  return { field, matches: (label: string) => label.toLocaleLowerCase().includes(wanted) };
}
