import { useState } from "preact/hooks";
import { useList } from "../../api/queries";
import { EmptyState } from "../../components/list/empty-state";
import { FilterSelect } from "../../components/list/filter-select";
import { PagedList } from "../../components/list/paged-list";
import { PeopleTable } from "../../components/list/people-table";
import { SearchField } from "../../components/list/search-field";
import { messages } from "../../i18n/messages";
import { OperatorLayout } from "./layout";
import { SpaceRow } from "./space-row";

const text = messages<typeof import("../../i18n/operator.en.json")>("operator");

/** The operators' page that lists all spaces, including private ones, but not their content. */
export default function OperatorSpacesPage() {
  return <OperatorLayout part="spaces">{() => <SpaceList />}</OperatorLayout>;
}

function SpaceList() {
  const [q, setQ] = useState("");
  const [closed, setClosed] = useState("");
  const spaces = useList("/api/v1/operator/spaces", {
    query: { q: q || undefined, closed: closed === "" ? undefined : closed === "true" },
  });
  return (
    <>
      <div class="filters">
        <SearchField label={text("spaces.search")} value={q} onSearch={setQ} />
        <FilterSelect label={text("spaces.state")} value={closed} onChange={setClosed}>
          <option value="">{text("spaces.all")}</option>
          <option value="false">{text("spaces.open")}</option>
          <option value="true">{text("spaces.closed")}</option>
        </FilterSelect>
      </div>
      <PagedList
        of={spaces}
        frame={(rows) => (
          <PeopleTable columns={[text("status"), text("limits.members"), text("created"), ""]}>{rows}</PeopleTable>
        )}
        empty={<EmptyState icon="search" title={text("spaces.none")} />}
      >
        {(space) => <SpaceRow space={space} reload={spaces.reload} />}
      </PagedList>
    </>
  );
}
