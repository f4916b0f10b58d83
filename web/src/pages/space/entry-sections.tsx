// The unfiltered list of a space: what is open, what is upcoming, and what is past.
import { messages } from "../../i18n/messages";
import { SECTIONS } from "./entries";
import { EntryCard, type SpaceListEntry } from "./kind/entry-kinds";

const text = messages<typeof import("../../i18n/space.en.json")>("space");
const common = messages<typeof import("../../i18n/common.en.json")>("common");

export function EntrySections({ entries, isMember }: { entries: readonly SpaceListEntry[]; isMember: boolean }) {
  return (
    <>
      {SECTIONS.filter((name) => entries.some(({ section }) => section === name)).map((name) => (
        <section key={name} class="entries">
          <h2>{name === "past" ? text("past") : common(`state.${name}`)}</h2>
          <ul class="cards rows">
            {entries
              .filter(({ section }) => section === name)
              .map((entry) => (
                <li key={entry.id}>
                  <EntryCard entry={entry} isMember={isMember} />
                </li>
              ))}
          </ul>
        </section>
      ))}
    </>
  );
}
