import { useState } from "preact/hooks";
import { useList } from "../../api/queries";
import type { Schemas } from "../../api/types";
import { EmptyState } from "../../components/list/empty-state";
import { FilterSelect } from "../../components/list/filter-select";
import { PagedList } from "../../components/list/paged-list";
import { PeopleTable } from "../../components/list/people-table";
import { SearchField } from "../../components/list/search-field";
import { messages } from "../../i18n/messages";
import type { PageProps } from "../../shell/router";
import { AccountRow } from "./account-row";
import { OperatorLayout } from "./layout";

const text = messages<typeof import("../../i18n/operator.en.json")>("operator");
const UUID = /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/i;

type Status = Schemas["AccountStatus"];

/** The operators' page that lists and searches all accounts. */
export default function AccountsPage({ query }: PageProps) {
  return <OperatorLayout part="accounts">{() => <AccountList query={query} />}</OperatorLayout>;
}

function AccountList({ query }: Pick<PageProps, "query">) {
  const [search, setSearch] = useState(query.get("id") ?? "");
  const [status, setStatus] = useState<Status | "">(query.get("status") === "SUSPENDED" ? "SUSPENDED" : "");
  const accounts = useList("/api/v1/operator/accounts", {
    query: { ...toAccountFilter(search), status: status || undefined },
  });
  return (
    <>
      <div class="filters">
        <SearchField label={text("accounts.search")} value={search} onSearch={setSearch} isExact />
        <FilterSelect label={text("accounts.status")} value={status} onChange={setStatus}>
          <option value="">{text("accounts.all")}</option>
          <option value="SUSPENDED">{text("accounts.suspended")}</option>
        </FilterSelect>
      </div>
      <PagedList
        of={accounts}
        frame={(rows) => (
          <PeopleTable columns={[text("status"), text("spaces"), text("created"), ""]}>{rows}</PeopleTable>
        )}
        empty={
          <EmptyState icon="search" title={text("accounts.none")}>
            <p class="quiet">{text("accounts.none.hint")}</p>
          </EmptyState>
        }
      >
        {(account) => <AccountRow account={account} />}
      </PagedList>
    </>
  );
}

/** Reads a search as an id, an e-mail address, a wallet's address or a handle. */
export function toAccountFilter(typed: string): { id?: string; email?: string; wallet?: string; handle?: string } {
  const name = typed.trim().replace(/^@|^[\w-]+:(?=0x)/, "");
  // This cannot be a handle, because handles have at most 32 characters.
  if (/^0x.{40}$/.test(name)) {
    return { wallet: name };
  }
  if (UUID.test(name)) {
    return { id: name };
  }
  return name === "" ? {} : name.includes("@") ? { email: name } : { handle: name };
}
