import type { Schemas } from "../../api/types";
import { Section } from "../../components/page/page";
import { messages } from "../../i18n/messages";
import { SpaceCard } from "../spaces/space-card";

const text = messages<typeof import("../../i18n/showcase.en.json")>("showcase");

/** The spaces that the operator has chosen for the start page, or else the largest. */
export default function ShowcasedSpaces({ spaces }: { spaces: readonly Schemas["Space"][] }) {
  return (
    <Section title={text("spaces")} more={<a href="/spaces">{text("all-spaces")}</a>}>
      <ul class="cards shown-spaces">
        {spaces.map((space) => (
          <li key={space.id}>
            <SpaceCard space={space} />
          </li>
        ))}
      </ul>
    </Section>
  );
}
