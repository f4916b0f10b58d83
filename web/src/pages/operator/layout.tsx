// The layout of the operators' pages, with their tabs. Other users see that access is denied.
import type { ComponentChildren } from "preact";
import { RequireSignIn } from "../../account/require-sign-in";
import { useGet } from "../../api/queries";
import type { Schemas } from "../../api/types";
import { EmptyState } from "../../components/list/empty-state";
import { Await } from "../../components/loading/await";
import { Skeleton } from "../../components/loading/skeleton";
import { Page } from "../../components/page/page";
import { Tabs } from "../../components/page/tabs";
import type { DisplayError } from "../../i18n/errors";
import { messages } from "../../i18n/messages";
import type { Loaded } from "../../loaded";

const text = messages<typeof import("../../i18n/operator.en.json")>("operator");

const PARTS = [
  ["overview", "/operator"],
  ["accounts", "/operator/accounts"],
  ["spaces", "/operator/spaces"],
  ["log", "/operator/audit-log"],
  ["operators", "/operator/operators"],
] as const;

export type OperatorList = Loaded<Schemas["Operators"]>;

interface Props {
  part: (typeof PARTS)[number][0];
  /** Receives the list of operators. Loading it is also the access check. */
  children(operators: readonly Schemas["Operator"][], all: OperatorList): ComponentChildren;
}

export function OperatorLayout(props: Props) {
  return (
    <RequireSignIn title={text("title")} why={text("refused")}>
      {() => <OperatorTabs {...props} />}
    </RequireSignIn>
  );
}

function OperatorTabs({ part, children }: Props) {
  const operators = useGet("/api/v1/operator/operators");
  const code = (operators.problem as DisplayError | null)?.code;
  const isRefused = code === "forbidden";
  return (
    <Page title={text("title")}>
      {!isRefused && (
        <Tabs
          label={text("title")}
          tabs={PARTS.map(([name, href]) => ({ href, label: text(name), isCurrent: name === part }))}
        />
      )}
      {isRefused ? (
        <EmptyState icon="people" title={text("refused")} />
      ) : (
        <Await of={operators} fallback={<Skeleton rows={6} />}>
          {({ items }) => (
            <div class="stack">
              <h2 class="hidden">{text(part)}</h2>
              {children(items, operators)}
            </div>
          )}
        </Await>
      )}
    </Page>
  );
}
