import { useState } from "preact/hooks";
import { api } from "../../../api/client";
import type { Schemas } from "../../../api/types";
import { ActionButton } from "../../../components/form/action-button";
import { UndoNotice } from "../../../components/list/undo-notice";
import { messages } from "../../../i18n/messages";
import { formatWeight } from "../../../i18n/weights";
import type { ColumnMeaning } from "../list-import/column-mapping";
import { ImportPreview } from "../list-import/import-preview";
import type { PreviewedList } from "../list-import/use-import-preview";

const text = messages<typeof import("../../../i18n/manage-weights.en.json")>("manage-weights");

const MEANINGS: readonly ColumnMeaning[] = ["IGNORED", "EMAIL", "HANDLE", "USER_ID", "WEIGHT"];
/** Name and number columns identify members who have no e-mail address. */
const NAMES: readonly ColumnMeaning[] = ["NAME", "FIRST_NAME", "LAST_NAME", "MEMBER_NUMBER"];

interface Props {
  list: PreviewedList;
  space: Schemas["Space"];
}

/** Previews the changes of a weight import, applies them, and then offers undo. */
export function WeightsPreview({ list, space }: Props) {
  const { rows, weightDecimals } = list.preview;
  const [isApplied, setApplied] = useState<boolean | null>(null);
  const format = (weight: string) => formatWeight(weight, { ...space, weightDecimals });
  // Sends decimal amounts, which stay correct even if the space's weight decimals change meanwhile.
  const send = async (which: "weight" | "weightBefore") => {
    const lines = rows.map((row) => `${row.userId},${amountOf(row[which] ?? "", weightDecimals)}\n`);
    await api.post("/api/v1/spaces/{idOrSlug}/weights", {
      path: { idOrSlug: space.slug },
      query: { decimalMark: "POINT" },
      body: new Blob(["userId,weight\n", ...lines]),
    });
    setApplied(which === "weight");
  };
  if (isApplied !== null) {
    return isApplied ? (
      <UndoNotice key="set" undo={text("undo")} onUndo={() => send("weightBefore")}>
        {text("done", { count: rows.length })}
      </UndoNotice>
    ) : (
      <UndoNotice key="undone">{text("undone")}</UndoNotice>
    );
  }

  const applyButton = (
    <>
      <p class="quiet">{text("when")}</p>
      <p>
        <ActionButton kind="primary" onPress={() => send("weight")}>
          {text("set", { count: rows.length })}
        </ActionButton>
      </p>
    </>
  );
  return (
    <ImportPreview
      list={list}
      slug={space.slug}
      meanings={[...MEANINGS, ...NAMES]}
      weight={format}
      format={format}
      people={text("members")}
      summary={rows.length === 0 ? text("same") : ""}
      submitButton={applyButton}
    />
  );
}

function amountOf(weight: string, decimals: number): string {
  const digits = weight.padStart(decimals + 1, "0");
  return decimals === 0 ? digits : `${digits.slice(0, -decimals)}.${digits.slice(-decimals)}`;
}
