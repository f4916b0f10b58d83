import type { ComponentChildren } from "preact";
import { account } from "../../../api/account/session";
import { useList } from "../../../api/queries";
import type { Schemas } from "../../../api/types";
import { Options } from "../../../components/form/field";
import { EmptyState } from "../../../components/list/empty-state";
import { FilterSelect } from "../../../components/list/filter-select";
import { PagedList } from "../../../components/list/paged-list";
import { Section } from "../../../components/page/page";
import { messages } from "../../../i18n/messages";
import { useUrlFilters } from "../../../shell/use-url-filters";
import { useStore } from "../../../store";
import { ChangeCard } from "./change-card";

const text = messages<typeof import("../../../i18n/space-log.en.json")>("space-log");

const KINDS = ["WEIGHT", "ROLE", "RULES"] as const;

interface Props {
  space: Schemas["Space"];
  query: URLSearchParams;
  more: ComponentChildren;
}

/** The log of changes to a space's weights, roles and rules. `?show=mine` shows only those affecting the user. */
export function ChangeLog({ space, query, more }: Props) {
  const me = useStore(account);
  const [{ show }, filter] = useUrlFilters(query, ["show"]);
  const kind = KINDS.find((one) => one === show);
  const userId = show === "mine" ? me?.id : undefined;
  const entries = useList("/api/v1/spaces/{idOrSlug}/changes", {
    path: { idOrSlug: space.id },
    query: { kind, userId },
  });
  return (
    <Section title={text("changes")} more={more}>
      {(show !== "" || entries.data?.length !== 0) && (
        <div class="filters">
          <FilterSelect
            label={text("show")}
            value={kind ?? (userId ? "mine" : "")}
            onChange={(next) => filter({ show: next })}
          >
            <option value="">{text("show.all")}</option>
            {me && <option value="mine">{text("show.mine")}</option>}
            <Options of={KINDS} label={(one) => text(`show.${one}`)} />
          </FilterSelect>
        </div>
      )}
      <PagedList of={entries} empty={<EmptyState title={text("changes.empty")} />}>
        {(entry) => <ChangeCard of={entry} space={space} />}
      </PagedList>
    </Section>
  );
}
