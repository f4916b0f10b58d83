import { api } from "../../api/client";
import { fieldProblem } from "../../api/problem";
import type { Schemas } from "../../api/types";
import { ActionButton } from "../../components/form/action-button";
import { Field } from "../../components/form/field";
import type { FormValues } from "../../components/form/form";
import { FormButton } from "../../components/form/form-button";
import { PeopleTable, PersonRow } from "../../components/list/people-table";
import { confirm } from "../../components/overlay/dialog";
import { toast } from "../../components/overlay/toast";
import { PersonById, PersonName } from "../../connected/person";
import { messages } from "../../i18n/messages";
import { OperatorLayout } from "./layout";

const text = messages<typeof import("../../i18n/operator.en.json")>("operator");

/** The page that lists, appoints and dismisses the operators of the platform. */
export default function OperatorsPage() {
  return (
    <OperatorLayout part="operators">
      {(operators, all) => (
        <>
          <p>
            <AppointButton onDone={all.reload} />
          </p>
          <PeopleTable columns={[text("status"), ""]}>
            {operators.map((operator) => (
              <OperatorRow key={operator.userId} operator={operator} onDismissed={all.reload} />
            ))}
          </PeopleTable>
        </>
      )}
    </OperatorLayout>
  );
}

function AppointButton({ onDone }: { onDone(): void }) {
  const appoint = async ({ handle = "" }: FormValues) => {
    const found = await api.get("/api/v1/users", { query: { handle: handle.trim().replace(/^@/, "") } });
    const person = found.data.items[0];
    if (person === undefined) {
      throw fieldProblem("handle", text("appoint.unknown"));
    }
    await api.put("/api/v1/operator/operators/{userId}", { path: { userId: person.id } });
    toast(text("appointed", { name: person.displayName }));
    onDone();
  };
  return (
    <FormButton
      label={text("appoint")}
      title={text("appoint")}
      action={text("appoint")}
      kind="primary"
      onSubmit={appoint}
    >
      <p>{text("appoint.what")}</p>
      <Field name="handle" label={text("appoint.handle")} dir="ltr" required />
    </FormButton>
  );
}

interface Props {
  operator: Schemas["Operator"];
  onDismissed(): void;
}

function OperatorRow({ operator, onDismissed }: Props) {
  const { userId, displayName: name, handle, byConfiguration, appointedBy } = operator;
  const dismiss = async () => {
    const ask = {
      title: text("dismiss.title", { name }),
      body: <p>{text("dismiss.what")}</p>,
      action: text("dismiss"),
    };
    if (await confirm({ ...ask, isDangerous: true })) {
      await api.delete("/api/v1/operator/operators/{userId}", { path: { userId } });
      toast(text("dismissed", { name }));
      onDismissed();
    }
  };
  return (
    <PersonRow
      person={
        <>
          <PersonById id={userId} /> <bdi class="quiet small">@{handle}</bdi>
        </>
      }
      cells={[
        byConfiguration
          ? text("by-configuration")
          : appointedBy && text.with("appointed-by", { name: <PersonName id={appointedBy} /> }),
      ]}
      actions={
        !byConfiguration && (
          <ActionButton kind="small" ariaLabel={text("dismiss.of", { name })} onPress={dismiss}>
            {text("dismiss")}
          </ActionButton>
        )
      }
    />
  );
}
